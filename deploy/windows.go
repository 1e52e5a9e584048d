package deploy

import _ "embed" // for the script

// PasswordScript is the PowerShell script that gives a Windows guest the password that GetPasswordData returns.
//
//go:embed guests/windows/Set-MicaPassword.ps1
var PasswordScript string
