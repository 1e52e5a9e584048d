/** Converts between the commands in the form of an image pipeline and the document of a component. */
export interface Commands { readonly update: boolean; readonly build: string; readonly test: string }

/** Without `set -e`, only the last command could fail the build. */
const script = (text: string) => ({ name: "Commands", action: "ExecuteBash", inputs: { commands: ["set -e", ...text.split("\n")] } });

export const documentOf = ({ update, build, test }: Commands): string => JSON.stringify({
  schemaVersion: "1.0",
  phases: [
    { name: "build", steps: [...update ? [{ name: "Update", action: "UpdateOS" }] : [], script(build)] },
    { name: "test", steps: [script(test)] },
  ],
});

/** Returns undefined for a document that the form cannot express. */
export function commandsOf(data: string): Commands | undefined {
  try {
    const { phases } = JSON.parse(data) as { phases: { steps: ReturnType<typeof script>[] }[] };
    const [build = "", test = ""] = phases.map((phase) => phase.steps.at(-1)?.inputs.commands.slice(1).join("\n"));
    return [true, false].map((update) => ({ update, build, test })).find((commands) => documentOf(commands) === data);
  } catch {
    return undefined;
  }
}
