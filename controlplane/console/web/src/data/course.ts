/** The course's API. The server has the texts and makes the checks. */
import { json, target } from "./api.ts";
import type { CourseProgress } from "./types.gen.ts";

interface Summary {
  readonly ExerciseId: string;
  readonly Title: string;
  readonly Summary: string;
  readonly StepCount: number;
  readonly CompletedCount: number;
}

export type Section = "goal" | "console" | "cli" | "guest" | "host";
export interface Block { readonly Section: Section; readonly Code: boolean; readonly Text: string }

export interface Step {
  readonly StepId: string;
  readonly Title: string;
  readonly Blocks: readonly Block[];
  readonly Question?: string;
  readonly CompletedAt?: number;
}

interface Exercise {
  readonly Title: string;
  readonly Introduction: readonly Block[];
  readonly Steps: readonly Step[];
  readonly Cleanup: readonly Block[];
}

export interface Result { readonly Passed: boolean; readonly Missing?: string }
export interface Panel { readonly Title: string; readonly Output?: string; readonly Note?: string }

const call = <T>(region: string, action: string, body: object): Promise<T> => target<T>(region, "course", `MicaCourse.${action}`, body);

export const listExercises = async (region: string): Promise<Summary[]> =>
  (await call<{ Exercises: Summary[] }>(region, "ListExercises", {})).Exercises;
export const getExercise = (region: string, id: string): Promise<Exercise> => call(region, "GetExercise", { ExerciseId: id });
export const checkStep = (region: string, id: string, answer: string): Promise<Result> =>
  call(region, "CheckStep", { StepId: id, Answer: answer });
export const getHostView = async (region: string, id: string): Promise<Panel[]> =>
  (await call<{ Panels: Panel[] }>(region, "GetHostView", { StepId: id })).Panels;

/** Lists a class, or without a name all accounts that have begun. Only the operator may call it. */
export const listProgress = (name: string): Promise<CourseProgress[]> => json(`operator/course?class=${encodeURIComponent(name)}`);
