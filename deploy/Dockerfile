# Builds DynamoKv with the .NET SDK image and runs it on the ASP.NET Core runtime image as an unprivileged user.
# Run from the repository root: docker build --file deploy/Dockerfile --tag dynamokv .
ARG SDK_IMAGE=mcr.microsoft.com/dotnet/sdk:11.0
ARG RUNTIME_IMAGE=mcr.microsoft.com/dotnet/aspnet:11.0

FROM $SDK_IMAGE AS build
WORKDIR /source
COPY Directory.Build.props Directory.Build.targets Directory.Packages.props .editorconfig appsettings.json ./
COPY docs/ docs/
COPY examples/cart.py examples/
COPY examples/testing/conftest.py examples/testing/cluster.mjs examples/testing/
COPY scenarios/ scenarios/
COPY exercises/ exercises/
COPY DynamoKv.Client/ DynamoKv.Client/
COPY DynamoKv.Engine/ DynamoKv.Engine/
COPY DynamoKv.Web/ DynamoKv.Web/
# To record the source commit in the image, pass --build-arg COMMIT=$(git rev-parse HEAD)
ARG COMMIT=
# ReadyToRun precompiles for the SDK image's architecture and C library, which the runtime image must share.
RUN dotnet publish DynamoKv.Web --configuration Release --use-current-runtime --no-self-contained -p:PublishReadyToRun=true -p:SourceRevisionId=$COMMIT --output /app

FROM $RUNTIME_IMAGE AS run
WORKDIR /app
COPY --from=build /app ./
# The root file system can be read-only, because all data is written to the /data volume.
ENV ASPNETCORE_URLS=http://0.0.0.0:8080 \
    ASPNETCORE_HTTP_PORTS= \
    DOTNET_EnableDiagnostics=0 \
    DynamoKv__Storage__Folder=/data \
    DynamoKv__Simulation__DataFolder=/data/simulation
RUN mkdir /data && chown "$APP_UID" /data
VOLUME /data
USER $APP_UID
EXPOSE 8080 9080
HEALTHCHECK --interval=10s --timeout=5s --start-period=20s --retries=3 \
    CMD ["dotnet", "DynamoKv.Web.dll", "health", "--url", "http://127.0.0.1:8080"]
ENTRYPOINT ["dotnet", "DynamoKv.Web.dll"]
