<#
.SYNOPSIS
Gives each new Mica instance a random Administrator password that GetPasswordData returns.

.DESCRIPTION
On the first boot of an instance, the script sets a random password, encrypts it to the instance's RSA key pair, and
prints the result on the serial console. It changes nothing on later boots, or if the instance has no key pair.

Run it once with -Install, as an administrator, before you create an AMI. That registers it as a startup task and
makes Windows read the hardware clock as UTC.

.EXAMPLE
powershell -ExecutionPolicy Bypass -File Set-MicaPassword.ps1 -Install
#>
param(
    [switch] $Install,
    [string] $Endpoint = 'http://169.254.169.254',
    [string] $Port = 'COM1'
)

$ErrorActionPreference = 'Stop'
$StateKey = 'HKLM:\SOFTWARE\Mica'

# Get-Metadata returns a value from the metadata service, or $null if it does not exist. It waits up to ten minutes for
# the network.
function Get-Metadata([string] $Path) {
    $deadline = [Diagnostics.Stopwatch]::StartNew()
    while ($true) {
        try {
            $token = Invoke-RestMethod -Method Put -Uri "$Endpoint/latest/api/token" -TimeoutSec 5 `
                -Headers @{ 'X-aws-ec2-metadata-token-ttl-seconds' = '60' }
            return [string](Invoke-RestMethod -Uri "$Endpoint/latest/meta-data/$Path" -TimeoutSec 5 `
                -Headers @{ 'X-aws-ec2-metadata-token' = $token })
        } catch {
            if ($_.Exception.Response -and [int]$_.Exception.Response.StatusCode -eq 404) { return $null }
            if ($deadline.Elapsed.TotalMinutes -gt 10) { throw }
            Start-Sleep -Seconds 2
        }
    }
}

# New-Password returns 24 random characters from all four classes that Windows' complexity rule counts.
function New-Password {
    $alphabet = 'ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnpqrstuvwxyz23456789-+=.?!*#' # 64, so that all are equally likely
    $random = [Security.Cryptography.RandomNumberGenerator]::Create()
    $bytes = New-Object byte[] 24
    do {
        $random.GetBytes($bytes)
        $password = -join ($bytes | ForEach-Object { $alphabet[$_ % 64] })
    } until ($password -cmatch '[A-Z]' -and $password -cmatch '[a-z]' -and $password -match '\d' -and $password -match '\W')
    $password
}

# Protect-Password encrypts a password to an OpenSSH public key as EC2 does: RSA with PKCS #1 v1.5 padding, in base64.
function Protect-Password([string] $Password, [string] $PublicKey) {
    $type, $encoded, $null = -split $PublicKey
    if ($type -ne 'ssh-rsa') { throw "The key pair has the type '$type', but only RSA can encrypt a password." }

    # RFC 4253, section 6.6: the type, the exponent and the modulus, each after its length.
    $reader = [IO.BinaryReader]::new([IO.MemoryStream]::new([Convert]::FromBase64String($encoded)))
    $fields = foreach ($field in 1..3) {
        $length = [Net.IPAddress]::NetworkToHostOrder($reader.ReadInt32())
        $bytes = $reader.ReadBytes($length)
        if ($bytes[0] -eq 0) { $bytes = $bytes[1..($length - 1)] } # .NET takes numbers without a sign byte
        , [byte[]]$bytes
    }
    $key = New-Object Security.Cryptography.RSAParameters
    $key.Exponent = $fields[1]
    $key.Modulus = $fields[2]
    $rsa = New-Object Security.Cryptography.RSACryptoServiceProvider
    $rsa.ImportParameters($key)
    [Convert]::ToBase64String($rsa.Encrypt([Text.Encoding]::UTF8.GetBytes($Password), $false))
}

# Set-AdministratorPassword enables the built-in administrator and returns its name, which depends on the language.
function Set-AdministratorPassword([string] $Password) {
    $user = Get-LocalUser | Where-Object { $_.SID.Value -like 'S-1-5-21-*-500' }
    $user | Set-LocalUser -Password (ConvertTo-SecureString $Password -AsPlainText -Force)
    $user | Enable-LocalUser
    $user.Name
}

function Write-SerialConsole([string] $Text) {
    $serial = New-Object IO.Ports.SerialPort $Port, 115200
    $serial.Open()
    try {
        $serial.Write($Text)
        $serial.BaseStream.Flush()
    } finally {
        $serial.Close()
    }
}

function Get-ConfiguredInstance {
    (Get-ItemProperty $StateKey -ErrorAction SilentlyContinue).InstanceId
}

function Set-ConfiguredInstance([string] $Instance) {
    if (-not (Test-Path $StateKey)) { $null = New-Item $StateKey }
    Set-ItemProperty $StateKey -Name InstanceId -Value $Instance
}

# Initialize-Password records the instance last, so that the next boot repeats an interrupted run.
function Initialize-Password {
    $instance = Get-Metadata 'instance-id'
    if (-not $instance -or $instance -eq (Get-ConfiguredInstance)) { return }
    $publicKey = Get-Metadata 'public-keys/0/openssh-key'
    if (-not $publicKey) {
        Write-SerialConsole "The instance has no key pair, so the password was not changed.`r`n"
        return
    }
    $password = New-Password
    $encrypted = Protect-Password $password $publicKey
    Write-SerialConsole "Setting a new password.`r`n" # fails before the old password is lost
    $user = Set-AdministratorPassword $password
    Write-SerialConsole "Username: $user`r`nPassword: <Password>`r`n$encrypted`r`n</Password>`r`n"
    Set-ConfiguredInstance $instance
}

function Install-StartupTask {
    # The task runs as SYSTEM, so its script must be where only administrators can write.
    $script = Join-Path $env:ProgramFiles 'Mica\Set-MicaPassword.ps1'
    $null = New-Item (Split-Path $script) -ItemType Directory -Force
    if ($PSCommandPath -ne $script) { Copy-Item $PSCommandPath $script -Force }
    $action = New-ScheduledTaskAction -Execute 'powershell.exe' `
        -Argument "-NoProfile -ExecutionPolicy Bypass -File `"$script`" -Endpoint $Endpoint -Port $Port"
    $null = Register-ScheduledTask -TaskName 'Mica password' -Action $action -Trigger (New-ScheduledTaskTrigger -AtStartup) `
        -User 'SYSTEM' -RunLevel Highest -Force
    Set-ItemProperty 'HKLM:\SYSTEM\CurrentControlSet\Control\TimeZoneInformation' -Name RealTimeIsUniversal -Value 1 -Type DWord
    'Installed. The next boot sets a new password.'
}

if ($MyInvocation.InvocationName -eq '.') { return } # loaded for its functions
if ($Install) { Install-StartupTask } else { Initialize-Password }
