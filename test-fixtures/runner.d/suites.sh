# The tests that are not simply a class. Each has the machine to itself. The commands are in commands.sh, and a place
# is written as in Covers.java.
#   suite NAME --all|--long PART COMMAND...
#   covers NAME PLACE...
# shellcheck shell=bash

suite shellcheck --all usual test-fixtures/shellcheck
suite unit --all usual unit_tests -Dunit.left.out=fleet
suite release --all usual packaging_usual
suite bad-input --all usual test-fixtures/bad-input ci
covers bad-input cli/ conf/ core/{command,conf,message,model,port,release,seed,text}/ member/{command,wiring}/ \
  'test-fixtures/bad-input*'

# The searches. The classes of the part `stops` take their own sample.
suite bad-input-sample --all input bad_input_sample 8
covers bad-input-sample 'test-fixtures/bad-input*'
suite simulation --all simulation simulate 100
covers simulation member/{membership,quorum}/ test-fixtures/simulate
suite fleet --all fleet cut_jobs 10
covers fleet 'owner/up/*' 'tests/Fleet*'
suite fleet-histories --all fleet fleet_histories 30
covers fleet-histories 'owner/up/*' 'tests/Fleet*'
suite kills --all kills kill_hosts 10
covers kills member/change/

suite all-bad-input --long input test-fixtures/bad-input
suite all-cases --long input maven -pl bootstrap test -Dcases.all=true
suite all-cuts --long fleet cut_jobs 1
suite all-fleet-histories --long fleet fleet_histories 500
suite all-histories --long simulation simulate 2273
suite all-months --long simulation run_class SnapshotMonthsJarTest -Dcases.all=true
suite all-kills --long kills kill_hosts 100
suite all-stops --long stops run_class StoppedHostsTest
suite all-membership-stops --long stops run_class StoppedMembershipHostsTest

for letters in a-j k-m n-q r s-z; do
  suite "all-jobs-$letters" --long jobs run_cells "[$letters].*"
done

# The classes that otherwise have the stand-in for K3s
suite k3s-itself --all k3s with_k3s_itself K3sCardHostsTest
covers k3s-itself 'test-fixtures/k3s/release*' 'test-fixtures/k3s/go.*' test-fixtures/k3s/behavior
suite k3s-itself-options --long k3s with_k3s_itself K3sOptionsHostsTest,K3sNeedsHostsTest
suite k3s-itself-first --long k3s with_k3s_itself FirstServersHostsTest
suite k3s-itself-hung --long k3s with_k3s_itself HungK3sHostsTest
suite k3s-itself-keys --long k3s with_k3s_itself StolenHostsTest,RotateHostsTest
suite k3s-itself-agent --long k3s with_k3s_itself LeastKeysHostsTest
suite k3s-itself-cards --long k3s with_k3s_itself BadDayVolumesHostsTest,UpAgentHostsTest
suite k3s-itself-restarts --long k3s with_k3s_itself 'ShutdownHostsTest,UpdateHostsTest#all*'
# This class has no case for the stand-in. A suite of the same name replaces its command, and runs beside other classes.
suite K3sVerdictHostsTest --long k3s with_k3s_itself K3sVerdictHostsTest

suite restore-recommended --all upgrades with_recommended_etcd UpRestoreHostsTest@usual
suite all-restores-recommended --long upgrades with_recommended_etcd UpRestoreHostsTest
covers restore-recommended conf/etcd-checksums.csv

for version in 3.6.17 3.7.4; do
  suite "amnesia-$version" --long upgrades run_class AmnesiaHostsTest "-Dtables.etcd=$version"
  covers "amnesia-$version" "test-fixtures/etcd/$version/"
done

suite selftest --all fixtures test-fixtures/selftest
covers selftest test-fixtures/{selftest,prepare.sh,packages,go-for,'etcd/*','seeds/*'}
suite hosts-selftest --all fixtures test-fixtures/hosts-selftest
covers hosts-selftest test-fixtures/{hosts,hosts-selftest,hosts.d/}

# These need an emulator and large downloads, or install from a clone again and again.
suite packaging --long fixtures packaging_itself
covers packaging 'packaging/*' test-fixtures/jdk
suite pis --long pis virtual_pis
covers pis 'test-fixtures/pis*' test-fixtures/hosts.d/emulator.sh test-fixtures/demo-pis
suite alpine --long alpine alpine_image
covers alpine test-fixtures/alpine/
suite ShareHostsTest --long share run_class ShareHostsTest
suite AlpineKernelHostsTest --long kernel run_class AlpineKernelHostsTest
suite AlpineAgentHostsTest --long kernel with_k3s_itself AlpineAgentHostsTest
