"""An at-least-once work queue: no job is lost, although workers crash and messages are dropped.

A job stays queued until a worker acknowledges it, and is reassigned after a timeout. Two workers may
therefore run the same job; see idempotent_consumer.
"""

from seatrial import Durable, Process, System, require, scenario, will


class Worker(Process):
    did: Durable[set] = set()

    def work(self, job, queue):
        self.did.add(job)
        queue.finish(job)


class Queue(Process):
    workers: list[Worker]
    jobs: Durable[list[int]]
    given = set()

    @will
    def hand_out_a_job(self, worker: Worker):
        waiting = [job for job in self.jobs if job not in self.given]
        require(waiting)
        self.given.add(waiting[0])
        worker.work(waiting[0], self)

    @will
    def lose_patience(self):
        self.given.clear()

    def finish(self, job):
        if job in self.jobs:
            self.jobs.remove(job)


@scenario
def work_queue(jobs=1, workers=2, crashes=1, losses=1):
    """A queue assigns jobs to workers, and reassigns them after a timeout."""
    group = [Worker() for _ in range(workers)]
    queue = Queue(list(range(1, jobs + 1)))
    return System(queue=queue, workers=group, crashes=crashes, losses=losses, merge_messages=True)


work_queue.enables = {"jobs": ["hand-out-a-job", "lose-patience", "deliver", "lose", "done-twice"]}


@work_queue.always
def no_job_is_lost(queue, workers, jobs):
    """A job leaves the queue only after a worker has done it."""
    done = set().union(*(worker.did for worker in workers))
    return done | set(queue.jobs) == set(range(1, jobs + 1))


@work_queue.sometimes
def done_twice(a: Worker, b: Worker):
    """Two workers do the same job: at least once is not exactly once."""
    return a.did & b.did


@work_queue.eventually
def all_is_done(queue):
    """The queue is eventually empty."""
    return not queue.jobs


class Eager(Queue):
    """A job is removed as soon as it is assigned."""

    def hand_out_a_job(self, worker: Worker):
        require(self.jobs)
        worker.work(self.jobs.pop(0), self)


class Patient(Queue):
    """The queue never times out."""

    def lose_patience(self):
        require(False)


work_queue.wide = {"jobs": 3}  # fuzzing also tries these bounds

MUTANTS = {Eager: no_job_is_lost, Patient: all_is_done}
