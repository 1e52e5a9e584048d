import {
  Activity, BookOpen, Boxes, CircleUser, Coins, HardDrive, History, House, ListChecks, Network, Server, ShieldCheck, Split,
  Users, Waypoints, Workflow, type IconNode,
} from "lucide";
import type { Group } from "../registry/page.ts";

export const groupIcons: Readonly<Record<Group, IconNode>> = {
  "Home": House,
  "Hosts": Server,
  "Instances": Boxes,
  "Storage": HardDrive,
  "Network": Network,
  "Backups": History,
  "Monitoring": Activity,
  "Jobs": ListChecks,
  "Accounts": Users,
  "Load balancing": Split,
  "Advanced network": Waypoints,
  "Automation": Workflow,
  "Security": ShieldCheck,
  "Costs": Coins,
  "Help": BookOpen,
  "My account": CircleUser,
};
