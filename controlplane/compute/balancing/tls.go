package balancing

import "slices"

// DefaultPolicy is the security policy of a listener that specifies no policy.
const DefaultPolicy = "ELBSecurityPolicy-2016-08"

// TLSPolicy lists the protocols and ciphers that a TLS listener supports.
type TLSPolicy struct{ Protocols, Ciphers []string }

var (
	tls13 = []string{"TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"}
	gcm   = []string{"ECDHE-ECDSA-AES128-GCM-SHA256", "ECDHE-RSA-AES128-GCM-SHA256", "ECDHE-ECDSA-AES256-GCM-SHA384", "ECDHE-RSA-AES256-GCM-SHA384"}
	cbc   = []string{"ECDHE-ECDSA-AES128-SHA256", "ECDHE-RSA-AES128-SHA256", "ECDHE-ECDSA-AES256-SHA384", "ECDHE-RSA-AES256-SHA384"}
	plain = []string{"AES128-GCM-SHA256", "AES128-SHA256", "AES256-GCM-SHA384", "AES256-SHA256"}
	old   = []string{"ECDHE-ECDSA-AES128-SHA", "ECDHE-RSA-AES128-SHA", "ECDHE-RSA-AES256-SHA", "ECDHE-ECDSA-AES256-SHA", "AES128-SHA", "AES256-SHA"}
)

// TLSPolicies are the security policies that listeners can have.
var TLSPolicies = map[string]*TLSPolicy{
	DefaultPolicy:                             {[]string{"TLSv1", "TLSv1.1", "TLSv1.2"}, slices.Concat(gcm, cbc, plain, old)},
	"ELBSecurityPolicy-TLS-1-2-2017-01":       {[]string{"TLSv1.2"}, slices.Concat(gcm, cbc, plain)},
	"ELBSecurityPolicy-TLS-1-2-Ext-2018-06":   {[]string{"TLSv1.2"}, slices.Concat(gcm, cbc, plain, old)},
	"ELBSecurityPolicy-FS-1-2-Res-2020-10":    {[]string{"TLSv1.2"}, gcm},
	"ELBSecurityPolicy-TLS13-1-2-2021-06":     {[]string{"TLSv1.2", "TLSv1.3"}, slices.Concat(tls13, gcm, cbc)},
	"ELBSecurityPolicy-TLS13-1-2-Res-2021-06": {[]string{"TLSv1.2", "TLSv1.3"}, slices.Concat(tls13, gcm)},
	"ELBSecurityPolicy-TLS13-1-3-2021-06":     {[]string{"TLSv1.3"}, tls13},
}
