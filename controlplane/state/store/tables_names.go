package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of the name servers, and of the certificates that are validated through them.
var (
	DNSHealth    = Define("dns_health", func(r *model.DNSHealth) string { return r.ID }).Since(11)
	CloudDomains = Define("cloud_domains", func(r *model.CloudDomain) string { return r.ID }).Since(11)

	// CertificateRequests have an index "token" by Key(account, region, token).
	CertificateRequests = Define("certificate_requests", func(r *model.CertificateRequest) string { return r.ID },
		by("token", func(r *model.CertificateRequest) string { return Key(r.Account, r.Region, r.Token) })).Since(11)
	DNSChallenges = Define("dns_challenges", func(r *model.DNSChallenge) string { return r.ID },
		by("name", func(r *model.DNSChallenge) string { return r.Name }),
		by("certificate", func(r *model.DNSChallenge) string { return r.Certificate })).Since(11)
	ACMEAccounts = Define("acme_accounts", func(r *model.ACMEAccount) string { return r.ID }).Since(11)
)

// CloudDomain returns the operator's domain, or nil. The result's methods accept nil.
func CloudDomain(r Reader) *model.CloudDomain { return CloudDomains.Get(r, model.CloudDomainID) }
