"""The page of ``seatrial gallery --live`` on which a student edits one rule of Raft.

`catalogue` has the exercises, `answer` runs the student's Python, `grading` checks it, and `html` renders the
page. Only the student's own browser runs an answer: no server and no link ever gets one.
"""
