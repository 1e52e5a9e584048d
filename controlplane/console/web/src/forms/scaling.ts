/** Forms that create, edit and delete an Auto Scaling group. */
import { autoscaling, ec2, type Node } from "../data/api.ts";
import { listTargetGroups } from "../data/balancers.ts";
import { imageChoices } from "../data/image-choice.ts";
import { offeredImages } from "../data/image-offer.ts";
import {
  admitBalancers, cpuPolicyOf, createScalingGroup, createTemplate, listTemplates, ownTemplateOf, setTargetCPU, targetCPU, type Sizes, type Template,
} from "../data/scaling.ts";
import { defaultSize, hasCustomTypes, listSizes, sizeFor, suitable } from "../data/sizes.ts";
import { choicesOf, type Choice, type Form, type FormField, type Values, type Work } from "../parts/form.ts";
import { go } from "../parts/route.ts";
import { net } from "../words/network.ts";
import { balancing, scaling as w } from "../words/scaling.ts";
import { plural } from "../words.ts";
import { targetGroupChoice } from "./balancers.ts";
import { byLabel, inSelectedVpc, vpcField } from "./network-fields.ts";

const none: Choice = { value: "", label: net.none };

/** A template's value is its ID and the number of its default version. With a number, later edits do not launch with the user's permissions. */
async function sourceChoices(v: Values): Promise<Choice[]> {
  const templates = (await listTemplates(v.region)).map((t) => {
    const version = t.text("defaultVersionNumber");
    return { value: `${t.text("launchTemplateId")} ${version}`, label: w.template(t.text("launchTemplateName"), version) };
  });
  return [{ value: "", label: w.fromImage }, ...byLabel(templates)];
}

/** The types that can run the selected image: the launch form's default, and then the others, smallest first. */
async function typeChoices(v: Values): Promise<Choice[]> {
  const [sizes, customTypes, images] = await Promise.all([
    listSizes(v.region),
    hasCustomTypes(v.region),
    v.text("image") === "" ? undefined : ec2(v.region, "DescribeImages", { ImageId: [v.text("image")] }),
  ]);
  if (images === undefined) return [];

  const needs = { arch: images.text("imagesSet", "item", "architecture"), uefi: images.text("imagesSet", "item", "bootMode") === "uefi" };
  const first = sizeFor(defaultSize, sizes, needs, customTypes);
  const offered = first instanceof Error || !(customTypes || sizes.includes(first)) ? [] : [first];
  return [...new Set([...offered, ...suitable(sizes, needs)])]
    .map((s) => ({ value: s.name, label: `${s.name} (${plural(s.vcpus, "vCPU")}, ${Number((s.memory / 1024).toFixed(2))} GiB)` }));
}

const keyChoices = async (v: Values): Promise<Choice[]> =>
  [none, ...choicesOf((await ec2(v.region, "DescribeKeyPairs")).list("keySet").map((k) => k.text("keyName")))];

async function targetGroupChoices(v: Values): Promise<Choice[]> {
  const groups = (await listTargetGroups(v.region)).filter((g) => g.text("VpcId") === v.text("vpc") && g.text("TargetType") === "instance");
  return [none, ...byLabel(groups.map(targetGroupChoice))];
}

const sizeFields = (s: Sizes, cpu: number): FormField[] => [
  { kind: "number", name: "min", label: w.min, min: 0, initial: s.MinSize },
  { kind: "number", name: "desired", label: w.desired, min: 0, initial: s.DesiredCapacity },
  { kind: "number", name: "max", label: w.max, min: 0, initial: s.MaxSize },
  { kind: "number", name: "cpu", label: w.cpu, help: w.cpuHelp, min: 1, max: 100, step: "any", optional: true, ...(cpu > 0 ? { initial: cpu } : {}) },
];

function enteredSizes(v: Values): Sizes {
  const s = { MinSize: v.number("min"), DesiredCapacity: v.number("desired"), MaxSize: v.number("max") };
  if (s.DesiredCapacity < s.MinSize || s.DesiredCapacity > s.MaxSize) throw new Error(w.badSizes);
  return s;
}

export const sizesOf = (g: Node): Sizes =>
  ({ MinSize: Number(g.text("MinSize")), DesiredCapacity: Number(g.text("DesiredCapacity")), MaxSize: Number(g.text("MaxSize")) });

const fromImage = (v: Values): boolean => v.text("source") === "";

/** Returns the selected launch template, or creates one. */
async function templateOf(v: Values, work: Work): Promise<Template> {
  const [id = "", version = ""] = v.text("source").split(" ");
  if (id !== "") return { id, version };
  return createTemplate(v.region, { name: v.text("name"), vpc: v.text("vpc") }, {
    image: v.text("image"), type: v.text("type"), key: v.text("key"), ssh: v.checked("ssh"), userData: v.text("userData"), groups: v.list("groups"),
  }, work);
}

export const createScalingGroupForm: Form = {
  action: w.create,
  regional: true,
  fields: [
    { kind: "text", name: "name", label: net.name },
    { kind: "select", name: "source", label: w.source, choices: sourceChoices },
    { kind: "select", name: "image", label: w.image, none: w.noImages, choices: async (v) => imageChoices(await offeredImages(v.region)), when: fromImage },
    { kind: "select", name: "type", label: w.type, dependsOn: ["image"], choices: typeChoices, when: fromImage },
    { kind: "select", name: "key", label: w.key, choices: keyChoices, when: fromImage },
    { kind: "check", name: "ssh", label: w.ssh, initial: true, when: (v) => v.text("key") !== "" },
    { kind: "lines", name: "userData", label: w.userData, optional: true, when: fromImage },
    vpcField,
    { kind: "several", name: "subnets", label: net.subnet.many, none: net.subnet.none, ...inSelectedVpc("subnet") },
    { kind: "several", name: "groups", label: w.groups, help: w.groupsHelp, optional: true, when: fromImage, ...inSelectedVpc("group") },
    ...sizeFields({ MinSize: 1, DesiredCapacity: 1, MaxSize: 3 }, 0),
    { kind: "select", name: "targetGroup", label: balancing.group.label, help: w.targetGroupHelp, dependsOn: ["vpc"], choices: targetGroupChoices },
    { kind: "check", name: "admit", label: balancing.target.admit, help: w.admitHelp, initial: true, when: (v) => v.text("targetGroup") !== "" },
  ],
  run: async (v, work) => {
    const name = v.text("name"), sizes = enteredSizes(v), targetGroup = v.text("targetGroup");
    const template = await templateOf(v, work);
    if (v.checked("admit")) await admitBalancers(v.region, template, targetGroup, work);
    await createScalingGroup(v.region, { name, template, sizes, targetGroup, subnets: v.list("subnets"), cpu: v.number("cpu") }, work);
  },
};

/** Sends only the sizes that the user changed, because a policy can change the desired size while the form is open. */
export async function editScalingGroupForm(region: string, group: Node): Promise<Form> {
  const name = group.text("AutoScalingGroupName"), was = sizesOf(group), policy = await cpuPolicyOf(region, name);
  return {
    action: w.edit,
    text: (v: Values) => {
      const fewer = v.text("desired") === "" ? 0 : was.DesiredCapacity - v.number("desired");
      return fewer > 0 ? w.shrinks(fewer) : w.editHelp;
    },
    fields: sizeFields(was, targetCPU(policy)),
    run: async (v) => {
      const changed = Object.entries(enteredSizes(v)).filter(([size, n]) => n !== was[size as keyof Sizes]);
      if (changed.length > 0) await autoscaling(region, "UpdateAutoScalingGroup", { AutoScalingGroupName: name, ...Object.fromEntries(changed) });
      await setTargetCPU(region, name, v.number("cpu"), policy);
    },
  };
}

export async function deleteScalingGroupForm(region: string, group: Node): Promise<Form> {
  // A user who may not list launch templates can still delete the group.
  const name = group.text("AutoScalingGroupName"), template = await ownTemplateOf(region, group).catch(() => undefined);
  return {
    action: w.delete,
    danger: true,
    text: w.goes(name, group.list("Instances").length),
    fields: template === undefined ? [] : [{ kind: "check", name: "template", label: w.alsoTemplate(template.text("launchTemplateName")), initial: true }],
    run: async (v) => {
      await autoscaling(region, "DeleteAutoScalingGroup", { AutoScalingGroupName: name, ForceDelete: true });
      if (v.checked("template")) await ec2(region, "DeleteLaunchTemplate", { LaunchTemplateId: template?.text("launchTemplateId") });
      if (location.pathname !== "/scaling") go("/scaling");
    },
  };
}
