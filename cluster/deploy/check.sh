#!/usr/bin/env bash
# Checks the files of this folder with the programs that read them. That needs more than `npm test` may ask of a machine.
set -euo pipefail
cd "$(dirname "$0")"
root=$(cd ../.. && pwd)

usage() {
  cat >&2 <<END
usage: cluster/deploy/check.sh PART...
  systemd     verifies the units and rates their isolation. Needs systemd-analyze
  firewall    checks the rules without loading them. Needs nft and root
  image       builds the last commit, and runs it as one process. Needs Docker
  compose     starts a cluster of that image, and replaces each process while a client posts. Needs Docker and the ports 18080 and 18443
  kubernetes  lets the API server of kubectl's current context check the manifests. Changes nothing there
END
  exit 2
}

fail() { echo "failed: $*" >&2; exit 1; }

check_systemd() {
  cp -r systemd/units "$work"
  find "$work/units" -type f -exec sed -i "s#/opt/rookery/current#$root#" {} +
  export SYSTEMD_UNIT_PATH=$work/units:
  for unit in rookery-{single,front@1,runner@1}.service; do
    # An unknown key is only a warning, so any output is a failure.
    said=$(systemd-analyze verify "$unit" 2>&1) && [ -z "$said" ] || fail "$said"
    systemd-analyze security --offline=yes --threshold=20 "$unit" | tail -n 1
  done
}

check_firewall() { nft --check -f nftables.conf; }

build_image() { git -C "$root" archive HEAD | docker build -f cluster/deploy/Containerfile -t rookery-check -; }

check_image() {
  build_image
  container=$(docker run -d --read-only --tmpfs /tmp --cap-drop ALL -v /data rookery-check)
  trap 'docker logs --tail 20 "$container"; docker rm -fv "$container"' EXIT
  inside() { docker exec "$container" "$@"; }
  page=$(inside curl -fs --retry 120 --retry-delay 1 --retry-all-errors -H 'Accept: text/html' http://127.0.0.1:8080/)
  [[ $page == */assets/* ]] || fail "the image has no web app"
  [ "$(inside id -u)" != 0 ] || fail "the image runs as root"
  [[ $(inside rookery --version) == *"$(git rev-parse --short HEAD)"* ]] || fail "the image does not know its commit"
  docker stop -t 30 "$container"
  [ "$(docker wait "$container")" = 0 ] || fail "the process did not end in order"
}

compose() { docker compose --project-name rookery-check -f "$work/compose.yaml" "$@"; }

api() { curl -fsS --max-time 30 --cacert "$work/root.crt" -H "Authorization: Bearer $token" "https://localhost:18443$1" "${@:2}"; }

check_compose() {
  build_image
  cp compose.yaml Caddyfile "$work"
  printf '%s\n' IMAGE=rookery-check DOMAIN=localhost HTTP_PORT=127.0.0.1:18080 HTTPS_PORT=127.0.0.1:18443 RATE_LIMITS=off \
    {POSTGRES,REDIS,NATS}_PASSWORD="$(openssl rand -hex 24)" > "$work/.env"
  trap '[ $? = 0 ] || compose logs --tail 20; wait; compose down --volumes' EXIT
  compose up --wait --wait-timeout 300
  compose cp proxy:/data/caddy/pki/authorities/local/root.crt "$work"
  compose exec -T front1 rookery accounts create ada --email ada@example.org --password "$(openssl rand -hex 24)" > /dev/null
  token=$(compose exec -T front1 rookery accounts token ada)
  [ "$(curl -s http://localhost:18080/api/v2/instance)" = "Use https" ] || fail "the API answers without TLS"
  picture=$(api /api/v2/media -F "file=@$root/packages/web/public/icon-192.png" | grep -o '/media/[^"]*' | sed -n 1p)

  for service in runner1 runner2 front1 front2; do compose up --no-deps --force-recreate --wait --wait-timeout 300 $service; done &
  replacing=$!
  for ((posts = 0; ; posts++)); do
    kill -0 $replacing 2> /dev/null || break
    api /api/v1/statuses -d "status=post-$posts." > /dev/null
    [[ $(api /api/v1/timelines/home) == *"post-$posts."* ]] || fail "the home timeline lacks post $posts"
    api "$picture" > /dev/null
    sleep 0.2
  done
  wait $replacing
  echo "$posts posts were written and read while all processes were replaced"
}

check_kubernetes() {
  cp -r kubernetes "$work"
  cd "$work/kubernetes/cells"
  echo '{}' | tee topology.json a/links.json b/links.json > /dev/null
  tee a/secrets.env b/secrets.env < ../example/secrets.env.example > /dev/null
  kubectl kustomize > /dev/null
  cd ../example
  cp secrets.env.example secrets.env
  kubectl kustomize > /dev/null
  # A dry run creates no namespace, so this uses one that exists.
  sed -i 's/^namespace: .*/namespace: default/; s/namespace.yaml, //' kustomization.yaml
  kubectl version
  if ! kubectl get crd scaledobjects.keda.sh podmonitors.monitoring.coreos.com > /dev/null; then
    echo "The components are only rendered: this cluster lacks KEDA or the Prometheus Operator."
    sed -i '/^components:/d' kustomization.yaml
  fi
  kubectl apply -k . --dry-run=server --validate=strict --warnings-as-errors
}

[ $# -gt 0 ] || usage
for part; do declare -F "check_$part" > /dev/null || usage; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for part; do
  ("check_$part")
  echo "passed: $part"
done
