# Passwords and permissions; a changed permission takes effect almost at once.
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
permissions_validity: 100ms
permissions_update_interval: 100ms
