# shellcheck shell=bash
# Starts the cluster for the pages that need replicas or a backup location. No page may rely on its data centre's name.
mkdir backups
helenus cluster start --nodes elsewhere:3 --set "backup_location=file://$HOME/backups"
