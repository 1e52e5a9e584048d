/** The operator's pages for storage, maintenance, imports and the cloud's settings. */
import { page, type Page } from "./page.ts";

export const pools: Page = page({
  title: "Pools", addresses: ["/pools"], audience: "operator", group: "Storage",
  keywords: "pool zfs lvm raid nfs directory datastore drives disks smart space capacity move volume",
  command: "operator/pools",
  manual: "how-to/pools",
  view: async () => (await import("../pages/pools.tsx")).PoolsPage,
});

export const machines: readonly Page[] = [
  page({
    title: "Ceph", addresses: ["/ceph"], audience: "operator", group: "Storage",
    keywords: "osd rbd monitor shared hyperconverged replace disk rotate keys",
    command: "operator/ceph",
    manual: "how-to/ceph",
    view: async () => (await import("../pages/ceph.tsx")).CephPage,
  }),
  page({
    title: "Maintenance", addresses: ["/maintenance"], audience: "operator", group: "Hosts",
    keywords: "maintain reboot hook patch kernel rolling",
    command: "operator/jobs",
    manual: "how-to/maintenance",
    view: async () => (await import("../pages/maintenance.tsx")).MaintenancePage,
  }),
  page({
    title: "Upgrade", addresses: ["/maintenance/upgrade"], audience: "operator", parent: "/maintenance",
    keywords: "update version release package deb schema finish",
    command: "operator/upgrade",
    manual: "how-to/upgrade",
    view: async () => (await import("../pages/upgrade.tsx")).UpgradePage,
  }),
  page({
    title: "Self-test", addresses: ["/maintenance/self-test"], audience: "operator", parent: "/maintenance",
    keywords: "selftest check hardware benchmark report",
    manual: "how-to/self-test",
    view: async () => (await import("../pages/self-test.tsx")).SelfTestPage,
  }),
  page({
    title: "Settings", addresses: ["/settings"], audience: "operator", group: "Hosts",
    keywords: "cloud options machine access cpu credits data volumes test mail email smtp",
    command: "operator/cloud-settings",
    manual: "how-to/operations",
    view: async () => (await import("../pages/cloud-settings.tsx")).CloudSettings,
  }),
  page({
    title: "Import machines", addresses: ["/import"], audience: "operator", group: "Instances",
    keywords: "proxmox pve libvirt kvm vmware vcenter vsphere esxi vmx ova ovf convert v2v",
    manual: "how-to/import",
    view: async () => (await import("../pages/import.tsx")).ImportPage,
  }),
];
