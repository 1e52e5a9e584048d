package accounts

// This file removes an account from the rows of other accounts and of the operator.

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

func accountInARN(text string) string {
	a, _ := arn.Parse(text)
	return a.Account
}

// accountOf returns the account of a principal as iam.BindPrincipal stores it. Other text is returned unchanged.
func accountOf(r store.Reader, principal string) string {
	if account := accountInARN(principal); account != "" {
		return account
	}
	id, _, _ := strings.Cut(principal, ":")
	if i := store.Identities.Get(r, id); i != nil {
		return i.Account
	}
	return principal
}

// without returns a copy of a list without some items, or nil if none is left.
func without[T any](list []T, unwanted func(T) bool) []T {
	return append([]T(nil), slices.DeleteFunc(slices.Clone(list), unwanted)...)
}

// names reports whether an account ID or a principal belongs to the account that is being removed.
func (p *pass) names(principal string) bool { return accountOf(p, principal) == p.account.ID }

// leaveZones disassociates a VPC from other accounts' private zones.
func leaveZones(p *pass, vpc string) error {
	same := func(v model.ZoneVPC) bool { return v.ID == vpc }
	for _, index := range []*store.Index[*model.HostedZone]{store.HostedZonesByVPC, store.HostedZonesByAuthorized} {
		err := rewriteAll(p, store.HostedZones, index.All(p, vpc), func(z *model.HostedZone) {
			z.VPCs, z.Authorized, z.Serial = without(z.VPCs, same), without(z.Authorized, same), z.Serial+1
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// revokeShares removes the account from the permissions of images, snapshots and endpoint services.
func revokeShares(p *pass) error {
	images := where(store.Images.List(p), func(i *model.Image) bool { return slices.Contains(i.LaunchUsers, p.account.ID) })
	if err := rewriteAll(p, store.Images, images, func(i *model.Image) { i.LaunchUsers = without(i.LaunchUsers, p.names) }); err != nil {
		return err
	}
	snapshots := store.SnapshotsByShared.All(p, p.account.ID)
	if err := rewriteAll(p, store.Snapshots, snapshots, func(s *model.Snapshot) { s.Users = without(s.Users, p.names) }); err != nil {
		return err
	}
	ours := func(x model.ServicePermission) bool { return p.names(x.Principal) }
	offered := where(store.VPCEndpointServices.List(p), func(s *model.VPCEndpointService) bool {
		return slices.ContainsFunc(s.Permissions, ours)
	})
	return rewriteAll(p, store.VPCEndpointServices, offered, func(s *model.VPCEndpointService) {
		s.Permissions = without(s.Permissions, ours)
	})
}

// revokeGrants removes the account from the grants of other accounts' KMS keys. It needs the account's users and roles.
func revokeGrants(p *pass) error {
	return each(store.KMSGrants.List(p), func(g *model.KMSGrant) error {
		switch {
		case p.names(g.Grantee) || g.Account == p.account.ID:
			return drop(p, store.KMSGrants, g)
		case p.names(g.Retiring):
			return rewrite(p, store.KMSGrants, g, func(g *model.KMSGrant) { g.Retiring = "" })
		}
		return nil
	})
}

// revokeHardware removes the account from the operator's LANs and devices.
func revokeHardware(p *pass) error {
	id := p.account.ID
	lans := where(store.LANs.List(p), func(l *model.LAN) bool { return slices.Contains(l.Accounts, id) })
	if err := rewriteAll(p, store.LANs, lans, func(l *model.LAN) { l.Accounts = without(l.Accounts, p.names) }); err != nil {
		return err
	}
	devices := where(store.Devices.List(p), func(d *model.Device) bool { return d.Grant == id || d.UsedBy == id })
	return each(devices, func(d *model.Device) error {
		// Removing one device can change the rows of its host's other devices.
		return p.change(func() error { return lifecycle.ForgetDeviceAccount(p.Tx, store.Devices.Get(p, d.ID), id) })
	})
}
