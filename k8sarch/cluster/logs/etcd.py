"""The lines of etcd.

Source: etcd `server/etcdserver`, `server/etcdserver/api/rafthttp`; raft `raft.go`, `node.go`.

Simplified: etcd logs a lost peer at once. A real member needs some seconds to notice a silent one.
"""

from ..etcd import facts
from ..kernel.facts import ProcessStarted, TerminationRequested
from .clients import Table

PRE_VOTE = (
    'info raft "{self} is starting a new election at term {term:previous}"',
    'info raft "{self} became pre-candidate at term {term:previous}"',
)

ETCD: Table = {
    ProcessStarted: (
        'info embed/etcd.go:323 "starting an etcd server","etcd-version":"{version:release}","go-os":"linux"',
        'info etcdserver/server.go:589 "starting etcd server","local-member-id":"{self}",'
        '"local-server-version":"{version:release}"',
    ),
    facts.PeerConnected: ('info rafthttp/peer_status.go:53 "peer became active","peer-id":"{peer:id}"',),
    facts.PeerLost: (
        'warn rafthttp/peer_status.go:66 "peer became inactive (message send to peer failed)",'
        '"peer-id":"{peer:id}","error":"failed to dial {peer:id} on stream Message ({error})"',
    ),
    facts.PeerProbeFailed: (
        'warn rafthttp/probing_status.go:68 "prober detected unhealthy status",'
        '"round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"{peer:id}","error":"{error}"',
    ),
    facts.LeaderLost: ('info raft "raft.node: {self} lost leader {leader:id} at term {term}"',),
    facts.ElectionStarted: {True: PRE_VOTE, False: ('info raft "{self} became candidate at term {term}"',)},
    facts.ElectionRepeated: PRE_VOTE,
    facts.VoteGranted: ('info raft "{self} cast MsgVote for {candidate:id} at term {term}"',),
    facts.LeaderElected: (
        'info raft "{self} has received {votes} MsgVoteResp votes and 0 vote rejections"',
        'info raft "{self} became leader at term {term}"',
        'info raft "raft.node: {self} elected leader {self} at term {term}"',
    ),
    facts.LeaderFollowed: ('info raft "raft.node: {self} elected leader {leader:id} at term {term}"',),
    facts.LeaderSteppedDown: {
        0: (
            'warn raft "{self} stepped down to follower since quorum is not active"',
            'info raft "{self} became follower at term {term}"',
        ),
        ...: ('info raft "{self} became follower at term {later_term}"',),
    },
    facts.LeaderTransferStarted: (
        'info raft "{self} [term {term}] starts to transfer leadership to {successor:id}"',
    ),
    facts.SnapshotInstalled: (
        'info etcdserver/server.go:1003 "applied snapshot","incoming-leader-snapshot-index":{index}',
    ),
    facts.RequestTimedOut: {
        False: (
            'warn etcdserver/v3_server.go:923 "timed out waiting for read index response (local node '
            'might have slow network)","timeout":"7s"',
        ),
    },
    facts.AlarmRaised: (
        'warn etcdserver/server.go:1990 "message exceeded backend quota; raising alarm",'
        '"quota-size-bytes":{quota},"quota-size":"{quota:bytes}","error":"etcdserver: no space"',
        'warn apply/apply.go:245 "alarm raised","alarm":"NOSPACE","from":"{member:id}"',
    ),
    facts.AlarmDisarmed: ('warn apply/apply.go:262 "alarm disarmed","alarm":"NOSPACE"',),
    facts.DatabaseDefragmented: (
        'info backend/backend.go:592 "finished defragmenting directory",'
        '"current-db-size-bytes":{after},"current-db-size":"{after:bytes}"',
    ),
    facts.HistoryCompacted: ('info mvcc/index.go:194 "compact tree index","revision":{revision}',),
    facts.LogWriteFailed: (
        'fatal etcdserver/raft.go:250 "failed to save Raft hard state and entries",'
        '"error":"no space left on device"',
    ),
    facts.MembershipChanged: {
        "remove": (
            'info membership/cluster.go:472 "removed member","local-member-id":"{self}",'
            '"removed-remote-peer-id":"{member:id}"',
        ),
        "promote": ('info membership/cluster.go:535 "promote member","local-member-id":"{self}"',),
        ...: ('info membership/cluster.go:421 "added member","local-member-id":"{self}"',),
    },
    TerminationRequested: (
        'info osutil/interrupt_unix.go:65 "received signal; shutting down","signal":"terminated"',
    ),
}
