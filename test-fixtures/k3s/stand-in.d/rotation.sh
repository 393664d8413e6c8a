# shellcheck shell=sh disable=SC2154,SC2034,SC2086 # The parts share their variables, which have no blanks.
# The commands that replace the token and the CAs.

# Checks a token against the one that the running server has read at its start.
authorize() { # TOKEN
  [ "$1" = "$(cat $memory/accepts)" ] || fail "not authorized"
}
own_token() { sed 's/.*:server://' $data/token; }

rotate_authorities() {
  force='' path=''
  for word; do
    case $word in
      --force) force=yes ;;
      --path=*) path=${word#*=} ;;
      *) fail "flag provided but not defined: $word" ;;
    esac
  done
  [ "$path" ] || fail 'Required flag "path" not set'
  authorize "$(own_token)"
  [ $force ] || fail "failed to validate new CA certificates and keys: new CA cert cannot be verified using old CA chain"
  for file in $authorities; do
    cat "$path/tls/$file.crt" "$path/tls/$file.key" >/dev/null || fail "$file is missing"
  done
  save_authorities "$(cat $memory/encrypts)" "$path/tls"
}

# Saves the CAs on this server's disk with a new token. Newer CAs in the datastore that no server has read yet are lost.
rotate_token() {
  authorize "$(echo "${K3S_TOKEN:-$(own_token)}" | sed 's/.*:server://')"
  token=$(random)
  store del --prefix /bootstrap/ >/dev/null
  keep "$token"
  save_authorities "$token" $tls
  echo "$token" >$memory/encrypts
  echo "Token rotated"
}
