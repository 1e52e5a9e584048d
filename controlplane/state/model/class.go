package model

import "time"

// Class is a group of accounts that were created from a roster and share their settings.
type Class struct {
	Name    string
	Created time.Time
	// Ends is when the students' accounts are suspended. Zero is never.
	Ends time.Time
	// Ended is set once they have been suspended, so that the operator can resume single accounts afterwards.
	Ended bool
	// Deleting is set while the accounts are being deleted. The class is removed after the last account.
	Deleting bool
	// Teachers has the IDs of the accounts whose root users run the class. None of them is a student's account.
	Teachers []string `since:"20"`

	// The remaining fields apply to each student. A zero value is no limit.
	Quotas     map[string]int // by quota name, in every region
	Budget     float64        // in the currency of the operator's prices
	BudgetUnit string         // such as BudgetMonthly; BudgetCustom is the whole term
	MaxRunTime time.Duration
	IdleStop   time.Duration
}

// Student is a person as a roster describes them. Any field can be empty.
type Student struct {
	Name     string
	Email    string
	Username string // on the learning platform
	Number   string // the student ID
}

// ClassMember makes an account a student's account in a class.
type ClassMember struct {
	Account string
	Class   string
	Student Student
	// Dropped is set if the account was suspended because a later roster did not list the student.
	Dropped bool
	// LinkHash is the SHA-256, in hexadecimal, of the code in the student's unused sign-in link.
	LinkHash    string
	LinkExpires time.Time
	// Joined is when the student last used a link to set a password, or first used single sign-on.
	Joined time.Time
	// Subject is the issuer and the subject, with a space between them, of the person who uses the account with single sign-on.
	Subject string `since:"20"`
}

// AccountLink is the unused sign-in link of an account outside a class, such as a teacher's.
type AccountLink struct {
	Account string
	// Hash is the SHA-256, in hexadecimal, of the code in the link.
	Hash    string
	Expires time.Time
}
