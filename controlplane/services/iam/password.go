package iam

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"unicode"

	"golang.org/x/crypto/argon2"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Passwords are hashed with Argon2id and the minimum parameters in OWASP's password storage cheat sheet: about 30 ms
// and 19 MiB. Each hash records its parameters.
const (
	hashPasses = 2
	hashKiB    = 19 << 10
	hashBytes  = 32
	hashForm   = "$argon2id$v=19$m=%d,t=%d,p=1$%s$%s"
)

// hashing bounds how many hashes are made at once: guesses must not take all processors and memory.
var hashing = make(chan struct{}, 2)

func hashed(ctx context.Context, password string, salt []byte, passes, kib uint32) ([]byte, error) {
	select {
	case hashing <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	defer func() { <-hashing }()
	return argon2.IDKey([]byte(password), salt, passes, kib, 1, hashBytes), nil
}

// hashPassword returns the hash to store for a password.
func hashPassword(ctx context.Context, password string) (string, error) {
	var salt [16]byte
	_, _ = rand.Read(salt[:]) // it never fails: it ends the program instead
	sum, err := hashed(ctx, password, salt[:], hashPasses, hashKiB)
	return fmt.Sprintf(hashForm, hashKiB, hashPasses, base64.RawStdEncoding.EncodeToString(salt[:]), base64.RawStdEncoding.EncodeToString(sum)), err
}

// nobodysHash is checked when there is no password, so that the response time reveals nothing.
const nobodysHash = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"

// hasHash reports whether a password matches a hash.
func hasHash(ctx context.Context, hash, password string) (bool, error) {
	var passes, kib uint32
	f := strings.Split(hash, "$")
	if len(f) != 6 {
		return false, fmt.Errorf("invalid password hash: it has %d parts", len(f))
	}
	if _, err := fmt.Sscanf(f[3], "m=%d,t=%d,p=1", &kib, &passes); err != nil {
		return false, fmt.Errorf("a password's hash: %w", err)
	}
	salt, err := base64.RawStdEncoding.DecodeString(f[4])
	if err != nil {
		return false, err
	}
	want, err := base64.RawStdEncoding.DecodeString(f[5])
	if err != nil {
		return false, err
	}
	got, err := hashed(ctx, password, salt, passes, kib)
	return err == nil && subtle.ConstantTimeCompare(got, want) == 1, err
}

const maxPassword = 128

func violation(format string, args ...any) error {
	return apierr.WithStatus(http.StatusBadRequest, "PasswordPolicyViolation", format, args...)
}

// checkPassword checks a new password against an account's policy. A nil policy means IAM's default, which requires
// three of the four character classes.
func checkPassword(p *model.PasswordPolicy, password string) error {
	var upper, lower, number, symbol bool
	for _, r := range password {
		switch {
		case r >= 'A' && r <= 'Z':
			upper = true
		case r >= 'a' && r <= 'z':
			lower = true
		case r >= '0' && r <= '9':
			number = true
		case strings.ContainsRune("!@#$%^&*()_+-=[]{}|'", r):
			symbol = true
		case (unicode.IsControl(r) && r != '\t' && r != '\n' && r != '\r') || r > 0xff:
			return invalid("A password can contain only printable Latin-1 characters.")
		}
	}
	length := len([]rune(password))
	if length > maxPassword {
		return violation("Password should have a maximum length of %d", maxPassword)
	}
	if p == nil {
		kinds := 0
		for _, has := range []bool{upper, lower, number, symbol} {
			if has {
				kinds++
			}
		}
		if length < 8 || kinds < 3 {
			return violation("Password should have a minimum length of 8, and at least three of: uppercase letters, lowercase letters, numbers, symbols")
		}
		return nil
	}
	for _, rule := range []struct {
		broken bool
		says   string
	}{
		{length < p.Length, fmt.Sprintf("a minimum length of %d", p.Length)},
		{p.Uppercase && !upper, "at least one uppercase letter"},
		{p.Lowercase && !lower, "at least one lowercase letter"},
		{p.Numbers && !number, "at least one number"},
		{p.Symbols && !symbol, "at least one symbol"},
	} {
		if rule.broken {
			return violation("Password should have %s", rule.says)
		}
	}
	return nil
}

// CheckNewPassword returns an error if an account without a password policy would refuse a password.
func CheckNewPassword(password string) error { return checkPassword(nil, password) }
