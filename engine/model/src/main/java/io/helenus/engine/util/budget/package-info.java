/// Accounts for the memory and the computation of requests, so that no request can stop or starve a node.
///
/// A node has one [RequestBudget]. Each entry point (CQL, the admin port and its console, the embedded API) runs a
/// request with a [RequestAccount], which is bound to the thread. Code whose cost depends on the request calls the
/// static methods of [Charge] **before** it allocates or computes; buffers made by [Charge#writer] do so when they
/// grow. On a thread without an account (compaction, replay, replica writes) these calls do nothing.
///
/// | the account is | over its memory | over its work |
/// |---|---|---|
/// | on an event loop | the request starts again on another thread | the same |
/// | on another thread, over the limit of one request | `Invalid` | - |
/// | on another thread, and the budget is in use | waits; `Overloaded` after a deadline | lets other requests run; ends if it is cancelled, its client has disconnected or its deadline has passed |
///
/// A charge may throw, so charge only where a request can still fail without effect: before a mutation is handed to
/// the coordinator, never while it is applied.
///
/// Work is counted in units of about a nanosecond, which is one byte for code that handles bytes one at a time. It is
/// counted rather than timed, because the simulation must repeat a run exactly.
///
/// The account of a CQL request also has a [WaitTimer] for the slow query log. Code that blocks a request does so within
/// [Charge#waitFor].
///
/// # Admission
///
/// Thousands of requests that each hold a part of what they need finish late or never. The CQL and DynamoDB ports therefore
/// ask the budget's [AdmissionQueue] before they give a *costly* request a thread: one that has left its event loop for more
/// than a disk read or a conflict, or has no attempt there. A waiting request has no thread and no account. Requests that
/// finish on their loop never meet the queue.
///
/// Each role and statement has a [RequestFlow] with a queue of its own, so cheap statements do not wait behind costly ones.
/// A flow admits its next request if it has both:
///
/// - **A processor.** Fewer than four of its requests per processor (at least 16, and `concurrent_reads`) compute or read
///   the disks. One that waits for replicas or cold storage ([Charge#waitForRemote]) does not count, so latency costs no
///   throughput.
/// - **Memory.** The flow estimates a request's peak from those that have ended. The estimates of all admitted requests fit
///   half of the pool, or those of this flow fit an equal share of that half. One request per processor needs no memory.
///
/// | after 1 s in the queue, and the flow has | the request |
/// |---|---|
/// | at most eight times its limit of computing requests | starts, because a few long requests should share the processors |
/// | more, for less than 5 s | waits on: this is a burst |
/// | more, for longer | fails with `Overloaded` |
///
/// It fails only after that second, because clients that retry at once would otherwise keep the node busy with rejections.
/// The exception is a full queue. The ports' limits count the bytes of messages, and a short one takes many times its size on
/// the heap. So while 32,768 requests wait in all flows together, a flow above that eightfold limit rejects new ones at once.
/// Other flows still queue theirs, for at most a second.
///
/// A request that has to wait for its client or for result memory gives up its [Admission], and returns to the head of the queue.
/// The embedded API and the console run requests on threads that their callers limit, and need no admission.
///
/// # Limits and special cases
///
/// An attempt on an event loop computes for about 2 ms, and connections take turns of about 4 ms. It never waits for
/// memory. Replica responses that reads keep for a reader thread may take half of
/// `native_transport_max_result_data_in_flight`; further reads request them again.
@NullMarked
package io.helenus.engine.util.budget;

import org.jspecify.annotations.NullMarked;
