# shellcheck shell=sh
# Part of grapevine: the JVM's flags for each part.

# shellcheck disable=SC2034 # the caller reads flags
find_flags() { # part; sets flags
  case $1 in
    simulator) flags="-Xmx1g -XX:+UseSerialGC -Xshare:auto" ;;
    # The checker stays small: the cluster under test needs the machine more.
    faults) flags="-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xshare:auto" ;;
    # The JVM's second compiler would take processor time from the cluster that is measured.
    benchmark) flags="-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xshare:auto" ;;
    # A larger young generation would leave too little for menus (docs/operations/limits.md).
    replica) flags="-Xmx512m -XX:MaxNewSize=128m $(part_flags) -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000" ;;
    # With as little inlining as a replica manager, a front end would stay a tenth slower.
    frontend) flags="-Xmx256m $(part_flags) -XX:FreqInlineSize=200 -XX:InlineSmallCode=1500" ;;
    # Loading the classes of a replica manager and a front end would cause two full collections.
    serve)
      heap=$(heap_mb)
      flags="$(server_flags) $(heap_flags "$heap") $(collector_flags "$heap") -XX:MetaspaceSize=160m $(compiler_flags_of_serve)"
      flags="$flags $(huge_pages_flag)"
      ;;
    # Enough for a full ledger. It takes only what it needs.
    standin) flags="-Xms16m -Xmx640m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xshare:auto -XX:+ExitOnOutOfMemoryError" ;;
    # A client runs for seconds: the JVM's first compiler is enough and starts sooner.
    client) flags="-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xshare:auto" ;;
  esac
}

# Java needs about 128 MB beside its heap. Half of the rest stays free for backups and for the system's file cache. A heap above
# 4 GB would take seconds to collect.
heap_mb() {
  heap=$((($(memory_mb) - 128) / 2))
  [ "$heap" -ge 128 ] || heap=128
  [ "$heap" -le 4096 ] || heap=4096
  echo "$heap"
}

heap_flags() { # largest heap in MB
  echo "-Xmx${1}m -XX:NewSize=32m -XX:MaxNewSize=$(($1 < 1024 ? $1 / 4 : 256))m"
}

# The best size of the heap at the start depends on the collector.
collector_flags() { # largest heap in MB
  # G1 has shorter pauses than either collector, but would add 100 MB to a takeaway's memory.
  if [ "$1" -lt 768 ] || [ "$(cores)" = 1 ]; then
    # A takeaway's heap reaches this size anyway. Growing to it would cost a full collection while the first orders wait.
    echo "-Xms$(($1 < 160 ? $1 : 160))m $(serial_collector_flags)"
  else
    # This collector enlarges the young generation only while collections take over 4 % of the time. The old generation has room
    # for a rush, because a full collection would stop the shop for over half a second. Its pages cost nothing until they are used.
    echo "-Xms$(($1 < 3072 ? $1 / 4 : 768))m -XX:+UseParallelGC -XX:GCTimeRatio=24"
  fi
}

# Empty where it is not known.
cores() { nproc 2>/dev/null || :; }

serial_collector_flags() {
  echo -XX:+UseSerialGC
  # The heap grows in large steps, because each costs a full collection.
  echo -XX:MinHeapFreeRatio=60 -XX:MaxHeapFreeRatio=90
  # What survives two collections belongs to an open order or a stream. Copying it thirteen more times only lengthens the pauses.
  echo -XX:MaxTenuringThreshold=2
}

# The machine's memory, or the lowest limit of this process's control groups, as in a container. 2 GB where neither is known.
memory_mb() {
  {
    awk '/^MemTotal:/ { print $2 * 1024 }' /proc/meminfo || echo 2147483648
    while IFS=: read -r _ controller group; do
      case $controller in '') limit=memory.max ;; memory) limit=memory.limit_in_bytes ;; *) continue ;; esac
      while :; do
        cat "/sys/fs/cgroup/$controller$group/$limit" || :
        [ -n "$group" ] || break
        group=${group%/*}
      done
    done </proc/self/cgroup || :
  } 2>/dev/null | awk '$1 + 0 > 0 && (!least || $1 + 0 < least) { least = $1 + 0 } END { printf "%d\n", least / 1048576 }'
}

server_flags() {
  # Versions of Java that lack a flag ignore it.
  echo -XX:+IgnoreUnrecognizedVMOptions
  # Out of memory, a process answers some calls and loses others. It exits instead, so that the others are asked.
  echo -XX:+ExitOnOutOfMemoryError
  # The counters for jstat wake a thread twenty times a second.
  echo -XX:-UsePerfData
  # Gives the memory that the compilers have freed back to the system. Some updates of Java 17 call this experimental.
  ! getconf GNU_LIBC_VERSION >/dev/null 2>&1 || echo -XX:+UnlockExperimentalVMOptions -XX:TrimNativeHeapInterval=5000
  # The protobuf inside Ratis uses sun.misc.Unsafe, which Java 24 and later would warn of at every start.
  case ${java_version:-17} in 1[0-9]* | 2[0-3]*) ;; *) echo --sun-misc-unsafe-memory-access=allow ;; esac
}

# For a replica manager or a front end in a process of its own. Its heap begins small, so that a takeaway's cluster fits a small server.
part_flags() {
  echo -Xms64m -XX:NewSize=24m
  server_flags
  serial_collector_flags
  [ "${GRAPEVINE_JIT-}" != quick ] || echo -XX:TieredStopAtLevel=1
  echo -XX:Tier4MinInvocationThreshold=1500 -XX:Tier4CompileThreshold=30000
  compiler_flags
  huge_pages_flag
}

compiler_flags() {
  # Java's second compiler begins later with loops, so that it leaves out code that runs only at the start.
  echo -XX:Tier4BackEdgeThreshold=400000
  # It spends most of its time on loops, and on huge methods into which it inlines all that they call. With less of both, new
  # processes reach their speed sooner.
  echo -XX:MaxInlineLevel=9 -XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0 -XX:-UseSuperWord -XX:-PartialPeelLoop -XX:-LoopUnswitching
}

# A takeaway's code never runs often enough to repay the second compiler. Until then, the compiler and the profiling that it needs
# would take half of a small machine from the customers.
compiler_flags_of_serve() {
  if [ "$(cores)" = 1 ] || { [ "$(cores)" = 2 ] && [ "$(memory_mb)" -le 4096 ]; }; then
    echo -XX:TieredStopAtLevel=1
  else
    compiler_flags
    # It takes a method only after three times the usual number of calls.
    echo -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=5000 -XX:Tier4CompileThreshold=60000
    # While the second compiler has work, no more code is slowed down to profile it.
    echo -XX:Tier3DelayOn=0 -XX:Tier3DelayOff=0 -XX:FreqInlineSize=200 -XX:InlineSmallCode=1500
  fi
}

# Java usually starts programs through a helper, which refuses to work once Java has been updated under a running process.
# VFORK copies no memory, but only Linux has it, and Java 25 warns of it.
launch_flag() {
  case $(uname)/${java_version:-17} in Linux/1[0-9]* | Linux/2[0-4]*) mechanism=VFORK ;; *) mechanism=FORK ;; esac
  echo "-Djdk.lang.Process.launchMechanism=$mechanism"
}

# Huge pages save address translations, which cost most in virtual machines. Where there are none, the JVM would warn.
huge_pages_flag() {
  ! grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled || echo -XX:+UseTransparentHugePages
}
