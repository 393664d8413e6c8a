# shellcheck shell=bash disable=SC2154,SC2034 # set by world.sh, read by judge.sh
# Cases with faults in the seed's certificates and keys.

certificates() {
    local usb=/media/usb me=/media/usb/x-k3s-m-1 nl=$'\n'
    bad  'certs: no ca.pem'                2 "$usb/ca.pem is missing"                                without ca.pem
    bad  'certs: ca.pem has another name'  2 "$usb/ca.pem is missing, but rootCA.crt has a CA certificate${nl}give it the expected name: cp -p" renamed ca.pem rootCA.crt
    bad  'certs: two files that may be ca.pem' 2 "$usb/ca.pem is missing, but CA.cer and ca.crt exist"   two_authorities
    bad  'certs: named as kubeadm does'    3 ''                                                       as_kubeadm_names_them
    bad  'certs: no peer key'              2 "$me-key.pem is missing"                                without x-k3s-m-1-key.pem
    bad  'certs: no server certificate'    2 "$me-server.pem or .*$usb/server.pem is missing"        without server.pem server-key.pem
    both 'certs: none at all'              2 "$usb has no certificates: it needs ca.pem, client.pem, x-k3s-m-1.pem" without '*.pem'
    bad  'certs: key of another member'    2 "$me-key.pem is not the key of $me.pem"                 copied x-k3s-m-2-key.pem x-k3s-m-1-key.pem
    bad  'certs: certificate of another member' 2 "$me.pem does not cover 192.168.7.11 .*192.168.7.12" copied_pair x-k3s-m-2 x-k3s-m-1
    bad  'certs: expired'                  2 "$me.pem is valid from 2020-.* to 2021-.*, but this host's clock says" issued x-k3s-m-1 expired
    bad  'certs: not yet valid'            4 "refused: this host's clock is behind: .*the certificates are valid from 2090-${nl}do: or set it by hand.*date -u -s" also_plan issued server future
    bad  'certs: client expired'           2 "$usb/client.pem is valid from 2020-"                   issued client expired
    bad  'certs: another CA'               2 "$me.pem was issued by CN=another.*, which is not in $usb/ca.pem" issued_by_another x-k3s-m-1 another
    bad  'certs: another CA with the same name'      2 "$me.pem is signed by a different key than that of $usb/ca.pem" issued_by_another x-k3s-m-1 'edge k3s etcd CA'
    bad  'certs: ca.pem of another CA'     2 "$usb/ca.pem has issued none of this host's certificates"          ca_is another
    bad  'certs: the CA is expired'        2 "$usb/ca.pem is valid from 2020-"                       ca_is expired
    bad  'certs: ca.pem is not of a CA'    2 "$usb/ca.pem .* is not a CA certificate"           ca_is none
    bad  'certs: ca.pem with its key'      2 "$usb/ca.pem holds a private key beside"                ca_with_key
    bad  'certs: server without clientAuth' 2 "$usb/server.pem lacks the usage clientAuth"           issued server server-only
    bad  'certs: server without serverAuth' 2 "$usb/server.pem lacks the usage serverAuth"           issued server client-only
    bad  'certs: peer without clientAuth'  2 "$me.pem lacks the usage clientAuth"                    issued x-k3s-m-1 server-only
    bad  'certs: client without clientAuth' 2 "$usb/client.pem lacks the usage clientAuth"           issued client server-only
    bad  'certs: peer without its address' 2 "$me.pem does not cover 192.168.7.11"                   issued x-k3s-m-1 both x-k3s-m-1.edge.huatai.me 127.0.0.1
    bad  'certs: peer without its name'    2 "$me.pem does not cover x-k3s-m-1.edge.huatai.me"       issued x-k3s-m-1 both 192.168.7.11 127.0.0.1
    bad  'certs: server without 127.0.0.1' 2 "$usb/server.pem does not cover 127.0.0.1"              issued server both 192.168.7.11
    bad  'certs: encrypted key'            2 "$me-key.pem is an encrypted private key"               encrypted x-k3s-m-1-key.pem
    bad  'certs: encrypted key, old form'  2 "$me-key.pem is an encrypted private key"               encrypted_traditionally x-k3s-m-1-key.pem
    bad  'certs: DSA key'                   2 "$me-key.pem is a key of type "                         key_of_dsa x-k3s-m-1-key.pem
    bad  'certs: a key as certificate'      2 "$me.pem is a private key, expected a certificate"     copied x-k3s-m-1-key.pem x-k3s-m-1.pem
    bad  'certs: a certificate as key'      2 "$me-key.pem is a certificate, expected a private key" copied x-k3s-m-1.pem x-k3s-m-1-key.pem
    bad  'certs: empty'                    2 "$usb/server.pem is empty, expected -----BEGIN"         in_place_of server.pem empty
    bad  'certs: garbage'                  2 "$usb/server.pem holds no PEM"                          in_place_of server.pem garbage
    bad  'certs: cut short'                2 "$usb/server.pem:1 begins a block that is cut short"    cut_short server.pem 300
    bad  'certs: two CAs share a line'         2 "$usb/ca.pem:[0-9]* ends one block and begins the next" ca_glued_to another
    bad  'certs: UTF-16'                   2 "$usb/client.pem is UTF-16 text"                        in_utf16 client.pem
    bad  'certs: an address as a DNS name' 2 "$me.pem has 192.168.7.11 as a DNS name"                address_as_name x-k3s-m-1
    bad  'certs: DER'                      2 "$usb/server.pem is binary"                             as_der server.pem
    bad  'certs: a folder'                 2 "$usb/server.pem is not a file"                            in_place_of server.pem folder
    bad  'certs: a FIFO'                   2 "$usb/ca.pem is not a file"                                in_place_of ca.pem fifo
    bad  'certs: a broken link'             2 "$usb/client.pem is a broken link"         in_place_of client.pem dangling
    bad  'certs: 2 MB'                     2 "$usb/ca.pem is larger than 1 MiB"                      in_place_of ca.pem large
    bad  'certs: an I/O error'             1 "$usb/x-k3s-m-1-key.pem: .*Input/output error" io_error x-k3s-m-1-key.pem
    bad  'certs: two faults, both reported' 2 "$me-key.pem is not the key${nl}$usb/client.pem is valid from 2020-" two_certificates_wrong
}

# Makes the CAs and the profiles that the cases use.
make_authorities() {
    local usages='"signing", "key encipherment"' authority
    cat >"$work/profiles.json" <<-END
		{"signing": {"default": {"expiry": "87600h"}, "profiles": {
		    "both":        {"expiry": "87600h", "usages": [$usages, "server auth", "client auth"]},
		    "server-only": {"expiry": "87600h", "usages": [$usages, "server auth"]},
		    "client-only": {"expiry": "87600h", "usages": [$usages, "client auth"]},
		    "expired":     {"expiry": "8760h", "not_before": "2020-01-01T00:00:00Z", "not_after": "2021-01-01T00:00:00Z",
		                    "usages": [$usages, "server auth", "client auth"]},
		    "future":      {"expiry": "8760h", "not_before": "2090-01-01T00:00:00Z", "not_after": "2099-01-01T00:00:00Z",
		                    "usages": [$usages, "server auth", "client auth"]}}}}
	END
    for authority in another 'edge k3s etcd CA'; do
        mkdir "$work/ca of $authority"
        (cd "$work/ca of $authority" && request "$authority" | cfssl gencert -loglevel=3 -initca - | cfssljson -bare ca)
    done
    openssl req -x509 -key "$work/ca/ca-key.pem" -subj "$(subject_of_ca)" -days 3650 \
        -addext 'basicConstraints=critical,CA:FALSE' -out "$work/ca-none.pem" 2>/dev/null
    expired_authority
}

subject_of_ca() { openssl x509 -in "$work/ca/ca.pem" -noout -subject -nameopt compat | sed 's/^subject=//; s/^ //'; }

# Makes an expired CA certificate with the name and the key of the right CA.
expired_authority() {
    mkdir "$work/expired"
    (
        cd "$work/expired" || exit
        : >index
        openssl req -new -key ../ca/ca-key.pem -subj "$(subject_of_ca)" -out request 2>/dev/null
        printf '%s\n' '[ca]' 'default_ca=a' '[a]' 'database=index' 'policy=p' 'default_md=sha256' 'serial=serial' 'unique_subject=no' \
            '[p]' 'C=optional' 'O=optional' 'OU=optional' 'CN=supplied' '[x]' 'basicConstraints=critical,CA:TRUE' >config
        openssl ca -batch -config config -selfsign -keyfile ../ca/ca-key.pem -in request -extensions x -create_serial \
            -notext -preserveDN -outdir . -startdate 20200101000000Z -enddate 20210101000000Z -out ../ca-expired.pem 2>/dev/null
    )
}

request() { # CN HOST...
    local cn=$1 hosts
    shift
    hosts=$(printf '"%s", ' "$@")
    echo "{\"CN\": \"$cn\", \"hosts\": [${hosts%, }], \"key\": {\"algo\": \"ecdsa\", \"size\": 256}," \
        '"names": [{"C": "CN", "O": "edge", "OU": "k3s"}]}'
}

# Replaces a certificate and its key. It has the same host names as before, unless others are given.
issued() { # FILE PROFILE [HOST...]
    issued_in "$work/ca" "$@"
}

issued_in() { # CA FILE PROFILE [HOST...]
    local ca=$1 file=$2 profile=$3
    shift 3
    case $#$file in
        0server) set -- etcd.edge.huatai.me 192.168.7.{11,12,13} 127.0.0.1 ;;
        0client) set -- '' ;;
        0*)      set -- "$file.edge.huatai.me" "$file" 192.168.7.11 127.0.0.1 ;;
    esac
    request "$file" "$@" | cfssl gencert -loglevel=3 -ca "$ca/ca.pem" -ca-key "$ca/ca-key.pem" \
        -config "$work/profiles.json" -profile "$profile" - | (cd "$stick" && cfssljson -bare "$file" && rm "$file.csr")
}

issued_by_another() { issued_in "$work/ca of $2" "$1" both; }

ca_is() {
    case $1 in
        another) cp "$work/ca of another/ca.pem" "$stick/ca.pem" ;;
        *)       cp "$work/ca-$1.pem" "$stick/ca.pem" ;;
    esac
}

ca_glued_to() { { printf %s "$(cat "$seed/ca.pem")"; cat "$work/ca of $1/ca.pem"; } >"$stick/ca.pem"; }
in_utf16() { iconv -t UTF-16 "$seed/$1" >"$stick/$1"; }

address_as_name() {
    openssl req -new -key "$seed/$1-key.pem" -subj "/CN=$1" |
        openssl x509 -req -CA "$work/ca/ca.pem" -CAkey "$work/ca/ca-key.pem" -set_serial 7 -days 99 -out "$stick/$1.pem" -extfile \
            <(printf 'extendedKeyUsage=serverAuth,clientAuth\nsubjectAltName=DNS:%s.edge.huatai.me,DNS:192.168.7.11\n' "$1") 2>/dev/null
}

ca_with_key() { cat "$work/ca/ca-key.pem" >>"$stick/ca.pem"; }
# shellcheck disable=SC2048,SC2086 # patterns
without() { (cd "$stick" && rm -f $*); }
renamed() { mv "$stick/$1" "$stick/$2"; }
two_authorities() { renamed ca.pem ca.crt; cp "$stick/ca.crt" "$stick/CA.cer"; }

as_kubeadm_names_them() {
    local file
    for file in "$stick"/*-key.pem; do mv "$file" "${file%-key.pem}.key"; done
    for file in "$stick"/*.pem; do mv "$file" "${file%.pem}.crt"; done
    arguments=(plan)
}

copied() { cp "$stick/$1" "$stick/$2"; }
copied_pair() { copied "$1.pem" "$2.pem"; copied "$1-key.pem" "$2-key.pem"; }
cut_short() { truncate -s "$2" "$stick/$1"; }
as_der() { openssl x509 -in "$seed/$1" -outform DER -out "$stick/$1"; }
encrypted() { openssl pkcs8 -topk8 -in "$seed/$1" -passout pass:secret -out "$stick/$1"; }
encrypted_traditionally() { openssl ec -in "$seed/$1" -aes128 -passout pass:secret -out "$stick/$1" 2>/dev/null; }

key_of_dsa() {
    openssl dsaparam -out "$own/dsa" 1024 2>/dev/null
    openssl gendsa -out "$stick/$1" "$own/dsa" 2>/dev/null
}

two_certificates_wrong() { copied x-k3s-m-2-key.pem x-k3s-m-1-key.pem; issued client expired; }
