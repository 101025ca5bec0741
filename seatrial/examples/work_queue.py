"""A queue that delivers at least once: workers crash, messages are lost, and no job is.

A job stays in the queue until a worker says that it has done it. If the queue hears nothing, it hands the job
out once more. So two workers may do the same job: see idempotent_consumer.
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
    """A queue hands out jobs to workers, and once more if it hears nothing."""
    group = [Worker() for _ in range(workers)]
    queue = Queue(list(range(1, jobs + 1)))
    return System(queue=queue, workers=group, crashes=crashes, losses=losses, merge_messages=True)


work_queue.enables = {"jobs": ["hand-out-a-job", "lose-patience", "deliver", "lose", "done-twice"]}


@work_queue.always
def no_job_is_lost(queue, workers, jobs):
    """A job leaves the queue only when somebody has done it."""
    done = set().union(*(worker.did for worker in workers))
    return done | set(queue.jobs) == set(range(1, jobs + 1))


@work_queue.sometimes
def done_twice(a: Worker, b: Worker):
    """Two workers do the same job: at least once is not exactly once."""
    return a.did & b.did


@work_queue.eventually
def all_is_done(queue):
    """In the end nothing is left to do."""
    return not queue.jobs


class Eager(Queue):
    """A job is forgotten as soon as it is handed out."""

    def hand_out_a_job(self, worker: Worker):
        require(self.jobs)
        worker.work(self.jobs.pop(0), self)


class Patient(Queue):
    """A queue that waits for ever."""

    def lose_patience(self):
        require(False)


MUTANTS = {Eager: no_job_is_lost, Patient: all_is_done}
