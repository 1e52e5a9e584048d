// Package sse has the format of server-side encryption. Each object has a secret: its bucket's, a data key from KMS, or the
// client's own key. Each part of the object is a DARE 2.0 stream under a key that follows from the secret and a random salt.
package sse

import (
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"io"

	"github.com/minio/sio"
)

// The values of Encryption.Mode.
const (
	ModeS3       = "AES256"
	ModeKMS      = "aws:kms"
	ModeCustomer = "customer"
)

// SecretSize is the length of a secret.
const SecretSize = 32

const (
	saltSize = 16
	// A stream consists of packages, each with packageData bytes of data and packageExtra bytes of header and tag.
	packageData, packageExtra = 64 << 10, 32
)

// Encryption says how to get an object's secret. It contains no secret itself. Stored records have its fields by number, and
// backups and external stores by name.
type Encryption struct {
	Mode string `cbor:"1,keyasint"`
	// Check recognizes the right secret.
	Check []byte `cbor:"2,keyasint"`
	// Wrapped is the secret as KMS encrypted it with Context. ModeCustomer has none.
	Wrapped []byte            `cbor:"3,keyasint,omitempty" json:",omitempty"`
	Context map[string]string `cbor:"4,keyasint,omitempty" json:",omitempty"`
	// KeyARN and BucketKey are shown to clients in ModeKMS.
	KeyARN    string `cbor:"5,keyasint,omitempty" json:",omitempty"`
	BucketKey bool   `cbor:"6,keyasint,omitempty" json:",omitempty"`
}

// NewCheck returns an Encryption.Check.
func NewCheck(secret []byte) []byte {
	salt := Random(saltSize)
	return append(salt, derive(secret, salt, "check")[:saltSize]...)
}

// Opens reports whether secret is the object's secret.
func (e *Encryption) Opens(secret []byte) bool {
	return len(secret) == SecretSize && len(e.Check) == 2*saltSize &&
		hmac.Equal(e.Check[saltSize:], derive(secret, e.Check[:saltSize], "check")[:saltSize])
}

// Random returns a secret or a salt.
func Random(size int) []byte {
	b := make([]byte, size)
	_, _ = rand.Read(b) // it never fails
	return b
}

func derive(secret, salt []byte, purpose string) []byte {
	key, _ := hkdf.Key(sha256.New, secret, salt, "mica/s3/"+purpose, SecretSize) // it fails only for other lengths
	return key
}

func config(secret, salt []byte) sio.Config {
	return sio.Config{
		MinVersion: sio.Version20, MaxVersion: sio.Version20, CipherSuites: []byte{sio.AES_GCM}, Key: derive(secret, salt, "data"),
	}
}

// StoredSize returns the length of a part's stream.
func StoredSize(size int64) int64 { return size + (size+packageData-1)/packageData*packageExtra }

// Encrypt returns a part's stream, and the salt that is needed to read it. plain must not return io.ErrUnexpectedEOF, which
// would count as its end.
func Encrypt(secret []byte, plain io.Reader) (stream io.Reader, salt []byte, err error) {
	salt = Random(saltSize)
	stream, err = sio.EncryptReader(plain, config(secret, salt))
	return stream, salt, err
}

// Decrypt returns length bytes from start of a part that has size bytes. open returns a range of the part's stream.
func Decrypt(secret, salt []byte, size, start, length int64, open func(offset, length int64) io.Reader) (io.Reader, error) {
	first := start / packageData
	end := min((start+length+packageData-1)/packageData*packageData, size)
	offset := StoredSize(first * packageData)

	c := config(secret, salt)
	c.SequenceNumber = uint32(first)
	plain, err := sio.DecryptReader(open(offset, StoredSize(end)-offset), c)
	if err == nil {
		_, err = io.CopyN(io.Discard, plain, start-first*packageData)
	}
	return io.LimitReader(plain, length), err
}
