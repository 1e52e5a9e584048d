package model

import "time"

// CertificateRequest belongs to a Certificate that Mica gets and renews by ACME. The Certificate has no Leaf until the first
// order succeeds.
type CertificateRequest struct {
	ID string // the certificate's ARN
	Owned
	// Names are in lower case, without final dots. The first is the DomainName.
	Names        []string
	KeyAlgorithm string // ACM's name, such as RSA_2048
	Transparency string // CertificateTransparencyLoggingPreference; only stored, because the CA decides
	Token        string // IdempotencyToken
	Requested    time.Time
	Issued       time.Time // of the current certificate; zero until the first order succeeds
	Renewed      bool      // the current certificate is not the first one
	// Due is when the next order begins, provided that the validation records exist.
	Due time.Time
	// Renewing says that the current certificate is due for renewal.
	Renewing bool
	// Attempts counts the orders since the last success.
	Attempts int
	// Reason is ACM's FailureReason for the last failed order, and Problem explains it.
	Reason, Problem string
	// Ended is FAILED or VALIDATION_TIMED_OUT if the first certificate will never be issued.
	Ended   string
	Updated time.Time
}

// DNSChallenge is a TXT record that answers an ACME dns-01 challenge while an order is open.
type DNSChallenge struct {
	ID          string // store.Key of the certificate's ARN and Value
	Certificate string
	Name        string // canonical: the target of the validation CNAME
	Value       string
}

// ACMEAccount is an account's registration with a CA. Accounts do not share one, because a CA remembers which names a
// registration has validated.
type ACMEAccount struct {
	ID      string // store.Key of the account and the directory's URL
	Account string
	Key     []byte `sealed:"own"` // PKCS #8
}
