# Reads the sources of slow tests, and prints "part CLASS PART" for each @Tag and "covers TEST PLACE" for each place.
# A case without a tag is in the part `usual`. ChangedTableTest compares the result with what JUnit finds.

function end_class() {
  if (class && !has_own_tag && (cases > tags || !tags)) print "part", class, "usual"
}

FNR == 1 {
  end_class()
  class = FILENAME
  gsub(/.*\/|\.java$/, "", class)
  has_own_tag = cases = tags = 0
}

/^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory)(\(|$)/ { cases++ }
/^@Tag\(/ { has_own_tag = 1 }

/^ *@Tag\(/ {
  tags++
  split($0, piece, "\"")
  # The case with this tag needs an image, which the suite of that name builds.
  if (piece[2] != "alpine" && !seen[class, piece[2]]++) print "part", class, piece[2]
}

/^@Covers\(/, /\)$/ {
  pieces = split($0, piece, "\"")
  for (n = 1; n <= pieces; n++) {
    if (n % 2 == 0) print "covers", test, piece[n]
    else if (piece[n] ~ /usual =/) test = class "@usual"
    else if (piece[n] ~ /@Covers|value =/) test = class
  }
}

END { end_class() }
