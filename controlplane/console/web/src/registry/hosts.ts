/** The pages of the hosts, the cluster and replication. */
import { page, type Page } from "./page.ts";

export const hosts: readonly Page[] = [
  page({
    title: "Hosts", addresses: ["/hosts"], audience: "operator", group: "Hosts", phone: true, keys: "go",
    keywords: "nodes machines load add join token doctor cordon drain retire remove failover migrate",
    finds: ["hosts"], command: "operator/hosts",
    manual: "how-to/cluster",
    view: async () => (await import("../pages/hosts.tsx")).Hosts,
  }),
  page({
    title: "Host", audience: "operator", parent: "/hosts",
    addresses: ["/hosts/{id}", "/hosts/{id}/{tab:instances}", "/hosts/{id}/{tab:storage}", "/hosts/{id}/{tab:hardware}"],
    aliases: ["/hosts?host"],
    view: async () => (await import("../pages/host.tsx")).HostPage,
  }),
  page({
    title: "Cluster", addresses: ["/cluster"], audience: "operator", group: "Hosts",
    keywords: "servers quorum leader raft log cpu model rebalancing migrate encryption wireguard bgp",
    manual: "how-to/cluster",
    view: async () => (await import("../pages/cluster.tsx")).Cluster,
  }),
  page({
    title: "Devices", addresses: ["/devices"], audience: "operator", group: "Hosts",
    keywords: "gpu pci usb disk passthrough dedicated cores numa",
    manual: "how-to/devices",
    view: async () => (await import("../pages/host-hardware.tsx")).Devices,
  }),
];

export const replication = page({
  title: "Replication", addresses: ["/replication"], audience: "operator", group: "Backups",
  keywords: "replicas failover high availability ha recovery peer copies lag", command: "operator/replication",
  manual: "how-to/replication",
  view: async () => (await import("../pages/replication.tsx")).ReplicationPage,
});
