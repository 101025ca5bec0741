"""The rules that implement each part of Figure 2 of the Raft paper, in the figure's order."""

FIGURE_2 = {
    "Figure 2, state": "persisted_state vote_after_term_update after_restart persisted_commit_index "
    "initial_next_index initial_match_index",
    "Figure 2, AppendEntries": "prev_entry_id commit_index_to_send accepts_leader rejects_stale_leader "
    "match_term log_after_append follower_commit_index",
    "Figure 2, RequestVote": "last_entry_id request_is_current vote_is_free log_is_up_to_date grants_vote "
    "vote_after_grant",
    "Figure 2, all servers": "is_newer_term role_after_term_update",
    "Figure 2, followers": "may_campaign campaign_role",
    "Figure 2, candidates": "campaign_term self_vote initial_votes vote_request_targets vote_quorum "
    "role_after_leader_contact",
    "Figure 2, leaders": "initial_heartbeat_targets log_after_request entries_to_send next_index_after_ack "
    "match_index_after_ack next_index_after_rejection commit_quorum is_committed_by_counting "
    "leader_commit_index",
}
