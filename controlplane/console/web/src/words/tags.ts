/** The texts of the tag editor. */
import { plural } from "../words.ts";

export const tagWords = {
  title: "Tagged resources", none: "No resource matches. Resources without tags are not listed.",
  key: "Tag key", value: "Tag value", type: "Resource type", typeExample: "ec2:instance", search: "Find resources",
  resource: "Resource", service: "Service", tags: "Tags", set: "Set tag", remove: "Remove tags",
  setAll: "Tag all results", removeAll: "Untag all results", byARN: "Tag by ARN", arn: "ARN",
  changes: (n: number): string => `This changes ${plural(n, "resource")}.`,
} as const;
