import { deepEqual, equal, ok } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { sh } from "./shell.ts";
import { tools, type Order } from "./tools.ts";

/** Returns the arguments that a script passes to `aws`. */
const argumentsOf = (script: string): string[] =>
  execFileSync("bash", ["-ec", `exec 3>&1; aws() { printf '%s\\0' "$@" >&3; echo id; }\n{\n${script}\n} > /dev/null`], { encoding: "utf8" })
    .split("\0").slice(0, -1);

test("a shell reads every value back", () => {
  for (const value of ["", "a b", "sg-1;date", "$(date)", "`date`", "it's", "\\'", "a\nb", "~", "*", "#", "é!", "\x1b[201~'\\\t\u009b!1"]) {
    const command = sh`aws ${value} end`;
    deepEqual(argumentsOf(command), [value, "end"]);
    ok(!/[\x1b\t\x9b]/.test(command), "a terminal would act on a character");
  }
});

test("the launch form's command quotes every value", () => {
  const evil = (name: string): string => `${name} ;'$(exit 1)`;
  const order: Order = {
    image: evil("image"), type: evil("type"), count: 2, key: evil("key"), subnet: evil("subnet"), ipv6Count: 1, lan: null,
    groups: [evil("group")], profile: evil("profile"), data: evil("data"), name: evil("name"), tags: {},
    newGroup: { name: evil("new"), vpc: evil("vpc"), ports: [{ protocol: "tcp", from: 22, to: 22 }], ipv6Only: false },
    numbering: { prefix: evil("prefix"), first: 1 }, root: { device: evil("device"), size: 8 },
  };
  const got = argumentsOf(tools["AWS CLI"](order));
  for (const name of ["image", "type", "key", "subnet", "group", "data", "new", "vpc"]) ok(got.includes(evil(name)), name);
  for (const name of ["profile", "name", "prefix", "device"]) ok(got.some((argument) => argument.includes(evil(name))), name);
  equal(got.filter((argument) => argument === "ec2").length, 4);
});
