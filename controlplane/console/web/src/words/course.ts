/** The labels around the course. The exercises' texts come from the server. */
import { count } from "../words.ts";

export const courseWords = {
  about: "Do these exercises in your own account. Mica checks each step, and shows what happened on the host.",
  title: "Course",
  lab: "Cluster lab",
  steps: (done: number, all: number) => `${done} of ${all} steps done`,
  finished: "Exercise complete",
  instructions: "Instructions",
  ways: { console: "Console", cli: "AWS CLI" },
  where: { console: "In the console", cli: "On your computer", guest: "In the instance" },
  region: "Region",
  checkStep: (n: number) => `Check step ${n}`,
  done: "Done",
  passed: "The check passed.",
  kept: "Your earlier result still counts.",
  host: "On the host",
  show: "Show the host",
  refresh: "Refresh",
  cleanup: "Clean up",
  progress: {
    exercises: "Exercises",
    title: "Course progress",
    none: "Nobody has completed a step yet.",
    account: "Account",
    latest: "Last step",
    next: (step: string) => `Next step: ${step}`,
  },
} as const;

/** The Learn pages, and the lab's live view. */
export const learnWords = {
  position: (n: number, all: number) => `Exercise ${n} of ${all}`,
  title: "Learn",
  what: "Six exercises in which you break a lab cluster and watch how it responds. The lab runs on your own Linux machine and can be removed completely.",
  before: "Before you begin the lab",
  questions: {
    "partition-the-leader": "What happens when the leader is cut off from the other servers?",
    "break-the-mtu": "Why do small packets arrive while large packets are dropped?",
    "lose-a-host": "When is it safe to restart a failed host's instances on another host?",
    "fill-a-disk": "What does a server do when it cannot write to its disk?",
    "spoof-an-address": "What stops an instance from using another instance's address?",
    "kill-it-while-it-scales": "What do the clients of a load balancer notice?",
  },
  next: (title: string) => `Next: ${title}`,
  now: "Live status",
  seen: "Events",
  nothing: "No events yet. Run the first step to see them here.",
  elsewhere: "To see the lab's servers, hosts and instances here, sign in to the console of a lab server as the operator.",
  leads: (name: string, term: number) => `${name} is the leader in term ${count(term)}`,
  nobody: "No leader",
  answers: (name: string) => `${name} is reachable again`,
  silent: (name: string) => `${name} is unreachable`,
  host: (name: string, state: string) => `Host ${name} is ${state}`,
  guest: (name: string, state: string, host: string) => `Instance ${name}: ${state}${host === "" ? "" : ` on ${host}`}`,
} as const;
