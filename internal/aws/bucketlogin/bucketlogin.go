// Package bucketlogin has the keys and the CA with which Mica reaches one S3 bucket of another provider.
package bucketlogin

import (
	"crypto/x509"
	"encoding/json"
	"errors"
)

// Login is what a bucket needs besides its URL. Without keys, those of the process's environment apply. Without a CA, the
// system's CAs apply.
type Login struct {
	AccessKey string `json:"access_key,omitempty"`
	SecretKey string `json:"secret_key,omitempty"`
	CA        string `json:"ca,omitempty"` // PEM
}

// Encode returns the form in which a login is stored and sent. It is nil for the zero value.
func (l Login) Encode() []byte {
	if l == (Login{}) {
		return nil
	}
	text, _ := json.Marshal(l) // it has only strings
	return text
}

// Decode reverses Encode.
func Decode(text []byte) (l Login, err error) {
	if len(text) > 0 && json.Unmarshal(text, &l) != nil {
		return Login{}, errors.New("the bucket's keys cannot be read, because the server's key file lacks the key that sealed them; set them again")
	}
	return l, nil
}

// Check returns an error for a login that cannot work.
func (l Login) Check() error {
	if (l.AccessKey == "") != (l.SecretKey == "") {
		return errors.New("a bucket needs both an access key and a secret key")
	}
	_, err := l.Roots()
	return err
}

// Roots returns the CAs that the bucket's certificate must come from. It is nil for the system's CAs.
func (l Login) Roots() (*x509.CertPool, error) {
	if l.CA == "" {
		return nil, nil
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM([]byte(l.CA)) {
		return nil, errors.New("the bucket's CA is not a certificate in PEM format")
	}
	return roots, nil
}
