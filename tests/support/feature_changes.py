"""Changes of the rules of Raft's features, as a user would write them: bugs, and correct variants."""

from seatrial.core.process import replace
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Discarded
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote, PreVoteOnly
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex

# Bugs


class AdoptsProposedTerm(PreVote):
    """Basic Raft has this rule too, and there the change has no effect."""

    def message_term(self, payload):
        return payload.term


class ErasesVote(CheckQuorum):
    def vote_after_quorum_loss(self, voted_for):
        return None


class CountsLearners(CheckQuorum):
    """This is correct until the group has a learner."""

    def quorum_active(self, leader, heard):
        return len(heard | {leader}) >= majority(len(self.servers))


class KeepsTransferring(Transfer):
    def abandons_transfer(self):
        return False


class RejectsBelowSnapshot(Snapshots):
    """scylladb#9552: only a lost acknowledgement makes a leader send such entries forever."""

    def skips_consistency_check(self, prev_log_index, commit_index):
        return False

    def match_term(self, log, prev_log_index, prev_log_term):
        compacted = sum(isinstance(entry, Discarded) for entry in log)
        return prev_log_index >= compacted and super().match_term(log, prev_log_index, prev_log_term)


class ResendsForever(Snapshots):
    def match_term(self, log, prev_log_index, prev_log_term):
        is_compacted = 0 < prev_log_index <= len(log) and isinstance(log[prev_log_index - 1], Discarded)
        return not is_compacted and super().match_term(log, prev_log_index, prev_log_term)

    def next_index_after_rejection(self, next_index, match_index):
        return max(next_index - 1, 1)


class RefusesEveryChange(SingleChange):
    def is_valid_change(self, current, target):
        return False


class NeverChangesVoters(SingleChange):
    def is_valid_change(self, current, target):
        return target.voters == current.voters and super().is_valid_change(current, target)


class NeverRemoves(SingleChange):
    def is_valid_change(self, current, target):
        return target.voters >= current.voters and super().is_valid_change(current, target)


class NeverAdds(SingleChange):
    def is_valid_change(self, current, target):
        return target.voters <= current.voters and super().is_valid_change(current, target)


class DropsPromotedLearner(SingleChange):
    def next_configuration(self, current, target):
        return replace(target, voters=target.voters - current.learners)


class ReadsWithoutNoOp(ReadIndex):
    def entries_on_election(self, term):
        return ()


class CommitsOldTerms(Raft):
    def is_committed_by_counting(self, entry, current_term):
        return True


class LearnerRefusesVote(Raft):
    def may_vote(self, server):
        return server in self.servers


class LongLease(LeaseReads):
    def promise_survives_crash(self):
        return False


class LeasesWithPreVote(LeaseReads, PreVote):
    def message_term(self, payload):
        return payload.term


# Correct variants


class ReadsThroughTheLog(ReadIndex):
    def bypasses_log(self, command):
        return False


class OnlyLeaderReads(ReadIndex):
    def known_leader(self, leader):
        return None


class RefusesTransfers(Transfer):
    def may_transfer_to(self, leader, target):
        return False


class KeepsThreeVoters(SingleChange):
    def is_valid_change(self, current, target):
        return len(target.voters) >= 3 and super().is_valid_change(current, target)


class RetainsRemovedVoters(SingleChange):
    def next_configuration(self, current, target):
        return replace(target, learners=target.learners | (current.voters - target.voters))


class AtMostThreeVoters(SingleChange):
    def is_valid_change(self, current, target):
        return len(target.voters) <= 3 and super().is_valid_change(current, target)


class JoinsAsLearner(SingleChange):
    def is_valid_change(self, current, target):
        return target.voters <= current.voters | current.learners and super().is_valid_change(current, target)


class JointWaitsForOwnTerm(JointConsensus):
    def has_committed_in_term(self, log, commit_index, current_term):
        return Membership.has_committed_in_term(self, log, commit_index, current_term)


class OwnCampaignRule(PreVoteOnly):
    """Membership changes have another version of this rule."""

    def may_campaign(self, server, role):
        return super().may_campaign(server, role)


class OwnQuorum(Membership):
    def has_quorum(self, agreeing):
        return super().has_quorum(agreeing)


class JointWithSnapshots(Snapshots, JointConsensus):
    def saves_snapshot(self, snapshot, log):
        return True
