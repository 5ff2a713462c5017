package grapevine.replica;

import grapevine.common.metrics.ProcessMetrics;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.time.Scheduler;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.connections.OutsideServices;
import grapevine.replica.erasure.DateKeeper;
import grapevine.replica.erasure.ErasureListFile;
import grapevine.replica.erasure.PurgeJob;
import grapevine.replica.input.DiskSpaceMonitor;
import grapevine.replica.input.InputQueue;
import grapevine.replica.outside.SsrfSafeHttpClient;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The parts of a replica manager on which {@code serve} builds its backups and its list of
 * problems. All end with the replica manager, also the scheduler's jobs and the readers.
 *
 * @param readers opens one each time; call it only while the replica manager starts
 * @param updatesOfFrontEnds how many have arrived since the start
 */
@NullMarked
public record RunningReplica(
    ReplicaDatabase database,
    Supplier<CommittedStateSource> readers,
    InputQueue queue,
    Scheduler scheduler,
    ClusterFeatureLevel level,
    DiskSpaceMonitor space,
    ErasureListFile erasureList,
    PurgeJob purge,
    DateKeeper dates,
    OutsideServices services,
    SsrfSafeHttpClient outside,
    LongSupplier updatesOfFrontEnds,
    ProcessMetrics metrics) {}
