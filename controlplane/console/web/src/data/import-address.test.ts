import { equal } from "node:assert/strict";
import { test } from "node:test";
import { libvirtAddress, proxmoxAddress, vmwareAddress, vmxAddress } from "./import-address.ts";

test("an address leaves out the command's defaults", () => {
  equal(proxmoxAddress({ host: "pve1", user: "root", port: 22 }), "proxmox://pve1");
  equal(libvirtAddress({ host: "::1", user: "root", port: 2222 }), "qemu+ssh://root@[::1]:2222/system");
  equal(vmwareAddress({ host: "esxi1", user: "root", port: 443 }, null, true), "esx://root@esxi1");
});

test("VMware's users and paths are encoded", () => {
  const vcenter = { host: "vc", user: "admin@vsphere.local", port: 443 };
  equal(vmwareAddress(vcenter, "/Hall #2/esxi1/", false), "vpx://admin%40vsphere.local@vc/Hall%20%232/esxi1?no_verify=1");
  equal(vmxAddress({ host: "esxi1", user: "root", port: 22 }, "/vmfs/my web.vmx"), "ssh://root@esxi1/vmfs/my%20web.vmx");
});
