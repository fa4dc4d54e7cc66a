"""The learner is a member of etcd in an election. Heartbeats and entries are still handled for them.

A person needs longer than an election time-out. So while a message waits for the learner, the other members
start no election. The learner's own time-out counts only after they have refused a candidate.
"""

from copy import copy

from ..etcd import raft
from ..etcd.facts import VoteGranted, machine_of
from ..etcd.member import EtcdMember
from ..etcd.messages import PreVoteReply, PreVoteRequest, VoteReply, VoteRequest
from ..etcd.plan import LISTEN, Record, Save, Send
from ..faults.stop_process import StopProcess
from ..kernel.clock import ms
from ..kernel.component import RUNNING
from ..kernel.journal import Causes, merge
from .role import ALLOWED, SAME, WRONG, Item, Judgement, Option, Role, Turn

Request = PreVoteRequest | VoteRequest
OWN_MOVES = (
    Option("lead", "Act as the leader"),
    Option("campaign", "Raise the term, ask for votes"),
    Option("prevote", "Ask who would vote for you"),
    Option("wait", "Keep waiting"),
)
SITUATIONS: dict[type, tuple[str, str, str]] = {  # what has arrived → how it is told, the move, and why
    type(None): (
        "Heartbeats from {leader} keep arriving.",
        "wait",
        "While you hear the leader, you only follow.",
    ),
    raft.ElectionDue: (
        "Your election timer has run out.",
        "prevote",
        "By asking first, you raise the term only if you can win.",
    ),
    PreVoteReply: (
        "{sender} would vote for you.",
        "campaign",
        "That was only a promise, and real votes need a new term.",
    ),
    VoteReply: (
        "{sender} has voted for you. One member is silent.",
        "lead",
        "With your own vote you have two of three, which is a majority.",
    ),
}


class EtcdRole(Role):
    """For three members. The learner is the first follower. The commands of a round can name the machine of
    the {leader}, and that of the {other} member."""

    name = program = "etcd"
    title = "a member of etcd"
    sentences = {
        "grant": "You said yes to the candidate",
        "refuse": "You said no to the candidate",
        "prevote": "You asked who would vote for you",
        "campaign": "You raised the term and asked for votes",
        "lead": "You acted as the leader",
    }
    settles = ms(400)

    member: EtcdMember
    message: object = None  # waits for the learner
    sender = ""
    because: Causes = ()  # of the message
    may_stand = False
    broken_rule = ""  # what the last move means for the safety of the data

    def members(self) -> list[EtcdMember]:
        found = (self.world.process_as(f"{name}/etcd", EtcdMember) for name in self.world.machines)
        return [each for each in found if each and each.alive == RUNNING]

    def leaders(self) -> list[EtcdMember]:
        return [each for each in self.members() if each.state.role == raft.LEADER]

    def candidates(self) -> list[EtcdMember]:
        """Return the members that the learner can be."""
        followers = (each for each in self.members() if each.state.role != raft.LEADER)
        return [each for each in followers if self.of in ("", each.machine.name) and each.state.voters == 3]

    def is_available(self) -> bool:
        return bool(self.candidates())

    def take_over(self) -> dict[str, str]:
        self.member = self.candidates()[0]
        self.of, state = self.member.machine.name, self.member.state
        for each in self.members():
            each.intercept = self.intercept
        leader, other, *_ = sorted(state.peers, key=lambda peer: peer != state.leader)
        return {"leader": machine_of(leader), "other": machine_of(other)}

    def is_held(self) -> bool:
        return self.member.alive == RUNNING

    def hand_back(self) -> None:
        for each in self.members():
            each.intercept = None
        for name, machine in self.world.machines.items():
            if "etcd" in machine.stopped:
                StopProcess(name, "etcd").end(self.world)

    def intercept(self, member: EtcdMember, message: object, sender: str) -> bool:
        """Keep a message or a time-out for the learner. Returns whether the member must leave it alone."""
        is_time_out = isinstance(message, raft.ElectionDue)
        if member is not self.member:
            return is_time_out and self.is_held() and self.message is not None
        if isinstance(message, PreVoteReply | VoteReply):
            asked_as = raft.CANDIDATE if isinstance(message, VoteReply) else raft.PRE_CANDIDATE
            is_kept = message.granted and member.state.role == asked_as
        elif is_time_out:
            is_kept = self.may_stand and self.message is None
        else:
            is_kept = isinstance(message, Request) and not self.may_stand
        if is_kept:
            self.message, self.sender, self.because = message, sender, self.world.because
            for each in self.members():  # one may have started since the round began
                each.intercept = self.intercept
        return is_kept or is_time_out

    def turn(self) -> Turn | None:
        state, message, sender = self.member.state, self.message, machine_of(self.sender)
        vote = f"voted for {machine_of(state.vote)}" if state.vote else "not voted"
        lines = f"term {state.term}, {vote}", log_text(state.log.last_index, state.log.last_term)
        own = Item(f"You, on {self.of}", lines, f"components/{state.me}")
        if isinstance(message, Request):
            lines = f"wants term {message.term}", log_text(message.last_log_index, message.last_log_term)
            other = Item(f"The candidate, on {sender}", lines, f"components/{self.sender}")
            asks = "for your vote" if isinstance(message, VoteRequest) else "whether you would vote for it"
            options = Option("grant", "Say yes", other.of), Option("refuse", "Say no")
            return Turn(f"{sender} asks {asks}.", options, (own, other), own.of)
        if message is None and not self.leaders():
            return None
        told = SITUATIONS[type(message)][0].format(leader=machine_of(state.leader), sender=sender)
        return Turn(f"{told} What do you do?", OWN_MOVES, (own,), own.of)

    def expected(self) -> str:
        if not isinstance(self.message, Request):
            return SITUATIONS[type(self.message)][1]
        plan = raft.step(copy(self.member.state), self.message, self.sender, self.world.now)
        replies = (step.message for step in plan if isinstance(step, Send))
        return "grant" if any(getattr(each, "granted", False) for each in replies) else "refuse"

    def make(self, verb: str, name: str) -> Judgement:
        if self.member.quiescence is not None:
            self.member.quiescence.end()
        is_same, message = verb == self.expected(), self.message
        self.message, self.broken_rule = None, ""
        self.world.because = merge(self.world.because, self.because)
        if isinstance(message, Request):
            plan, judgement = self.answer(message, verb == "grant", is_same)
        else:
            plan, judgement = self.act(message, verb, is_same)
        if self.broken_rule:  # from now on, members check for messages that Raft rules out
            self.world.milestones["data replaced"] = self.world.because[0]
        self.member.carry_out(plan)
        return judgement

    def answer(self, request: Request, is_yes: bool, is_same: bool) -> tuple[raft.Plan, Judgement]:
        state, is_vote = self.member.state, isinstance(request, VoteRequest)
        is_behind = not state.log.is_up_to_date(request.last_log_index, request.last_log_term)
        if is_behind:
            reason = "Its log is older than yours, so it could lose a write."
        elif is_yes == is_same:
            reason = "You hear no leader, your vote is free, and its log is as new as yours."
        else:
            reason = "You have one vote in each term, and give none while you hear a leader."
        self.may_stand = is_same and not is_yes
        text = f"{'Vote' if is_vote else 'PreVote'}Reply to {machine_of(self.sender)}\n"
        text += f"granted: {str(is_yes).lower()}"
        if is_same:
            return raft.step(state, request, self.sender, self.world.now), Judgement(SAME, text, reason)
        reason += " Say no." if is_yes else " Say yes."
        if not is_vote:
            reply = Send(self.sender, PreVoteReply(request.term if is_yes else state.term, is_yes))
            return [reply], Judgement(ALLOWED if is_yes else WRONG, text, reason)
        plan = raft.enter_term(state, request.term) if request.term > state.term else []
        if is_yes:
            state.vote = self.sender
            plan += [Record(VoteGranted(state.me, self.sender, state.term)), LISTEN]
            lost = state.log.commit - request.last_log_index
            what = f"lacks {lost} of the committed entries" if lost > 0 else "must not lead"
            self.broken_rule = f"The member that you voted for {what}."
        plan += [Save(state.term, state.vote), Send(self.sender, VoteReply(state.term, is_yes))]
        return plan, Judgement(WRONG, text, reason)

    def act(self, message: object, verb: str, is_same: bool) -> tuple[raft.Plan, Judgement]:
        state, now, reason = self.member.state, self.world.now, SITUATIONS[type(message)][2]
        plan: raft.Plan = raft.NOTHING
        if is_same and message is not None:
            plan = raft.step(state, message, self.sender, now)
        elif verb == "prevote":
            plan = raft.step(state, raft.ELECTION_DUE, state.me, now)
        elif verb == "campaign":
            plan = raft.start_election(state)
        elif verb == "lead":
            plan = raft.become_leader(state)
            self.broken_rule = (
                f"Term {state.term} got a second leader, so the logs can contradict each other."
            )
        grade = SAME if is_same else WRONG
        if verb == "campaign" and isinstance(message, raft.ElectionDue):
            grade, reason = ALLOWED, f"Basic Raft does that, too. {reason}"
        elif not is_same:
            expected = SITUATIONS[type(message)][1]
            reason += next(f" {option.label}." for option in OWN_MOVES if option.move == expected)
        kind = {"prevote": "PreVoteRequest", "campaign": "VoteRequest", "lead": "AppendEntries"}.get(verb, "")
        text = kind and f"{kind} to the others\nterm: {state.term + (verb == 'prevote')}"
        return plan, Judgement(grade, text, reason)

    def effect(self) -> str:
        leading = [f"{each.machine.name} leads term {each.state.term}." for each in self.leaders()]
        return " ".join([self.broken_rule, *(leading or ["Nobody leads, so writes have to wait."])]).strip()

    def is_done(self) -> bool:
        return self.last_verb == "refuse" or (self.message is None and bool(self.leaders()))


def log_text(index: int, term: int) -> str:
    return f"last entry: {index}, from term {term}"
