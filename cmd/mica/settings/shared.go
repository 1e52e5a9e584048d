package settings

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/crypto/pki"
)

// Shared returns the settings that all servers of a cluster have in common, as JSON with the names of the flags.
// A host receives only some of them.
func (c *Config) Shared(role pki.Role) (json.RawMessage, error) {
	var regions []string
	for _, r := range c.Regions {
		regions = append(regions, r.Name+"="+strings.Join(r.Zones, "+"))
	}
	out := map[string]any{"region": regions, "public-pool": c.PublicPool, "public-pool-on-lan": c.PoolOnLAN, nestedSetting: c.Nested}
	if c.IPv6Pool != "" {
		out["ipv6-pool"] = c.IPv6Pool
	}
	if c.IPv6Outside != "" && c.IPv6Outside != outsideAuto {
		out["ipv6-outside"] = c.IPv6Outside
	}
	if c.PoolRouted {
		out["public-pool-routed"] = true
	}
	if role == pki.RoleServer {
		if id, secret, err := c.RootCredentials(); err != nil {
			return nil, err
		} else if id != "" {
			out["root-access-key"], out["root-secret-key"] = id, secret
		}
		out["account-id"], out["cpu-overcommit"], out["memory-overcommit"], out["disk-overcommit"], out["placement"] = c.AccountID, c.CPURatio, c.MemRatio, c.DiskRatio, c.Placement
		if len(c.Quota) > 0 {
			out["quota"] = c.Quota
		}
		for name, all := range map[string][]string{
			"audit": c.Audit, "image-bucket": c.ImageBucket, "bucket-stores": c.BucketStores,
			"event-reach": c.EventReach, "image-reach": c.ImageReach, "issuer-reach": c.IssuerReach,
			"dns-name-servers": c.NameServers, "health-check-reach": c.HealthCheckReach,
		} {
			if len(all) > 0 && !slices.Equal(all, usualAudit) {
				out[name] = all
			}
		}
		if c.AuditKeep != usualAuditKeep {
			out["audit-keep"] = c.AuditKeep.String()
		}
		if c.DNSDomain != "" {
			out["dns-domain"] = c.DNSDomain
		}
		if c.Buckets != "" {
			out["buckets"] = c.Buckets
		}
		if c.Trails != "" {
			out["trails"] = c.Trails
		}
		if c.Metadata == "required" {
			out["metadata-tokens"] = c.Metadata
		}
		out["certificate-life"], out["remove-dead-after"], out["host-lease"] = c.CertificateLife.String(), c.RemoveDeadAfter.String(), c.HostLease.String()
	}
	return json.Marshal(out)
}
