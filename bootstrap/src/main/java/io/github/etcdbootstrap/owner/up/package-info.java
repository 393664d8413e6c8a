/**
 * Turns hosts that ssh reaches into one healthy cluster, from the owner's machine.
 *
 * <ul>
 *   <li>{@code UpSteps} lists all steps of a run in their order. Each is a class that is named
 *       after what it does, and says for `--plan` what it would do. {@code UpRun} takes them.
 *   <li>{@code Fleet} is all that one step learns of the others.
 *   <li>{@code HostSurvey} looks at all hosts, and {@code HostReport} is what one of them said.
 *       {@code PreflightResult} and {@code HostProblems} name what is wrong before anything is
 *       changed.
 *   <li>{@code UpSeed} is the seed on this machine; {@code SeedMerge} combines it with what the
 *       hosts have; {@code MembershipHistory} records which members have run.
 *   <li>{@code Rollout} brings each host its {@code HostFiles} and runs this program there. {@code
 *       UpOutcome} tells how that ended.
 *   <li>Some changes take several passes: another version of etcd, or another authority. After an
 *       interruption the next `up` sees what comes next.
 * </ul>
 */
package io.github.etcdbootstrap.owner.up;
