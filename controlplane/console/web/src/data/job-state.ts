/** The server reports a canceled job as failed, with this error. Anything after it is a step that could not be undone. */
const canceled = "it was canceled";

export const isCanceled = (error: string | undefined): boolean => error === canceled;

/** Returns the state to show for a job's state and error. */
export function jobState(state: string, error: string | undefined): string {
  if (!isCanceled(error)) return state;
  return state === "failed" ? "canceled" : "canceling";
}
