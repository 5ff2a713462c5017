/**
 * Scenarios: text files with commands and the output that they must give.
 *
 * <p>A file is a sequence of blocks. Each block has comments after {@code #}, commands, {@code
 * ----}, the output of the commands, and an empty line. Nothing happens automatically: messages
 * wait until a command delivers them, and time passes only with {@code tick}.
 *
 * <pre>
 * cluster rms=3 fes=2 fanout=2      the first command; also timeout, degraded, starting (ticks),
 *                                   check (ticks; one gossip interval unless given), held, batch;
 *                                   starts all replica managers and lets them answer each other,
 *                                   except with the word "stopped"; the word "erasing" gives them
 *                                   the real state; they begin at the floor level, except with the
 *                                   word "below-floor"
 * update KEY at=rm1 as=ann          places order KEY, or changes it, such as pizza/accept; also
 *                                   at=fe1, at=rm1,rm2, price, minute, request, lamport, deadline,
 *                                   and of=CUSTOMER
 * forced NAME at=fe1 as=ann         registers a name; also key, request, deadline
 * raise at=rm1                      raises the feature level to that of this release
 * monitor at=rm1                    lets rm1 propose the feature level that is due at once, if any
 * reserve KEY at=rm1 as=ann         places order KEY by a forced update; also price, minute
 * erase at=rm1                      asks to erase the customer
 * look rm1                          lets its eraser purge and propose one step; also minute
 * erasers | erasers until=ERASING   lets all erasers work, with gossip, as far as they can
 * erasure | erasure rm1             prints the erasure's stage, who is missing, and the orders
 * retention at=rm1                  keeps personal data for one month
 * clock rm1 rm2 day=730             sets their clocks to that day; no running time passes
 * confirm rm1 rm2 day=730           an operator tells them which day it is
 * date rm1                          prints whether rm1 trusts its clock, and the orders
 * payment | payment 800             opens the payment record of an order of 800p; says what is due
 * refund NAME 150                   the owner refunds so much of it
 * provider TAKEN re_1:30            stores the provider's status, with its refunds; also refused
 * refunds rm1                       prints the refunds of the payment record
 * notify                            saves a send cursor that wants a message, always the same one
 * lease rm2 turn=0                  rm2 asks for the lease on that message, having seen this turn
 * query KEY at=rm1 as=ann           reads order KEY; without "as" there is no token
 * token ann                         prints ann's token; token ann rm2=7 first sets it
 * hand-over ann bob                 merges ann's token into bob's
 * tick rm1 10 | tick fe1 | tick all lets time pass
 * gossip                            lets a gossip interval pass, then delivers all messages
 * settle                            delivers all messages, and those sent in response
 * deliver rm1&gt;rm2 rm*&gt;fe1          delivers the messages under way; also only=first, only=last
 * drop rm1&gt;rm2 | repeat rm1&gt;rm2     loses them; adds copies after all other messages
 * hold rm1&gt;rm2 | release            keeps them from being delivered; ends that for all
 * cut rm1&gt;rm2 | partition rm3        loses messages sent from now on: in one direction; between
 *                                   rm3 and all others
 * heal | heal rm1&gt;rm2               ends all cuts, or one
 * link rm1&gt;rm2 down                 tells rm1 that its link to rm2 is down
 * stall rm1 | sync rm1              holds back all commits of the disk; ends that
 * crash rm1 | restart rm1           kills and starts the process; its links close and open
 * wipe rm1 | restore rm1            an empty disk with a new identity; an empty one with the old
 * majority rm1 no | majority rm1 yes  tells rm1 whether the forced log has a majority
 * members fe1 rm1 rm3               tells fe1 that exactly these are members
 * change rm1 join rm4 | change rm1 fence rm3  an operator's request to rm1
 * join rm4 from=rm1                 starts a new member with a copy of the disk of rm1
 * state | state rm1                 prints the state; equal values have the same letter
 * </pre>
 *
 * Proposals of replica managers go to {@code forced-log}, so {@code deliver rm1&gt;forced-log}
 * commits them. The forced log sends every command to all replica managers, and again to those that
 * were cut off or restarted. {@code partition rm3} cuts rm3 off from it too.
 *
 * <p>{@code quietly} before a command hides its output, {@code briefly} hides the messages between
 * machines.
 */
package grapevine.simulator.scenario;
