package io.github.etcdbootstrap.core.model;

import java.util.List;
import java.util.function.Supplier;

/**
 * The files that this program installs on a host: the scripts from `openrc/`, with placeholders,
 * and the program itself.
 *
 * @param runner the script that starts etcd
 * @param addressCheck the script that asks whether another machine has the host's address
 * @param etcdctl the script that runs etcdctl for commands that come by ssh
 * @param snapshots the hourly cron script for snapshots
 * @param disk the hourly cron script that notices a disk that wears out
 * @param classes the nightly cron script for the launcher's archive of classes
 * @param defrag the weekly cron script
 * @param cardQueue the script that shortens the kernel's queue for an SD card
 * @param alert the cron script that runs every 15 minutes
 * @param alertSender the script that sends its messages
 * @param program this program and its launcher, unless the host already has them or newer ones.
 *     Only read when needed.
 */
public record ServiceFiles(
    Content initScript,
    Content confD,
    Content runner,
    Content addressCheck,
    Content etcdctl,
    Content snapshots,
    Content disk,
    Content classes,
    Content defrag,
    Content cardQueue,
    Content alert,
    Content alertSender,
    Supplier<List<NodeFile>> program) {}
