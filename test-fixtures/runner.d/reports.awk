# Reads Maven's XML reports, and prints what `wanted` names:
#   counts     how many cases have passed, failed, and were skipped
#   failures   each failed case, with the command that repeats it
#   times      the seconds of each class

function attribute(key,    value) {
  value = substr($0, index($0, " " key "=\"") + length(key) + 3)
  return substr(value, 1, index(value, "\"") - 1)
}

# Prints a line of a failure, unless it is a frame of the test framework or the JDK.
function print_failure(line) {
  sub(/^    <(failure|error)[^>]*>(<!\[CDATA\[)?/, "", line)
  sub(/(\]\]>)?<\/(failure|error)>$/, "", line)
  if (line != "" && line !~ /^\tat (java\.base|org\.junit|org\.apache\.maven)/) print "    " line
}

# The output of a test may look like XML, so elements count only outside of it.
FNR == 1 { in_text = 0 }
!in_text && /^ *<testcase / {
  cases++
  name = attribute("name")
  class = attribute("classname")
  sub(/.*\./, "", class)
}
!in_text && /^<testsuite / && wanted == "times" { printf "%.0f %s\n", attribute("time"), attribute("name") }
!in_text && /^ *<skipped/ { skipped++ }
!in_text && /^ *<(failure|error)[ >\/]/ {
  failed++
  in_failure = wanted == "failures"
  if (in_failure) print "  " class (name == "" ? "" : "#" name)
}

/<!\[CDATA\[/ { in_text = 1 }
/\]\]><\/[a-zA-Z-]+>$/ { in_text = 0 }

in_failure { print_failure($0) }
in_failure && !in_text {
  in_failure = 0
  print "  To repeat it: " (FILENAME ~ /failsafe/ ? "./test --all " class "@usual" : "mvn -pl bootstrap test -Dtest=" class)
}

END { if (wanted == "counts") print cases - failed - skipped, failed + 0, skipped + 0 }
