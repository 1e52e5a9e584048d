package issuer

// VerifiedEmail returns the address in a token's claims, if the issuer says that it has verified it. Cognito sends a string,
// and Entra ID has its own claim.
func VerifiedEmail(claims map[string]any) string {
	address, _ := claims["email"].(string)
	verified := claims["email_verified"]
	if verified == nil {
		verified = claims["xms_edov"]
	}
	if verified == true || verified == "true" {
		return address
	}
	return ""
}
